# The leader of a mirrored queue freezes for 40 s, as in a live migration. With net_ticktime = 6, the other nodes
# declare it dead after 4.5 to 7.5 s and elect a new leader. With cluster_partition_handling = ignore, both leaders
# then serve a queue of the same name until nodes are restarted. The restart loses the messages of one side.
# Monitoring shows no problem, because every node is running. `rabbitmqctl list_queues name messages pid` shows a
# leader on each side.
#
# Fix: with net_ticktime = 60, a peer is declared dead after 45 s at the earliest. The cost is that a node that really
# dies silently is detected just as late. pause_minority with net_ticktime = 6 does not reliably prevent two leaders.
# A quorum queue has one leader and loses nothing, but RabbitMQ's own tables stay split until a node is restarted.
#
# The clients wait for 45 s, as oslo.messaging does.
name: frozen-controller
title: The node that leads the queue freezes for 40 s
topology: { rabbitmq: { overlays: [fixed/rabbitmq] } }
workloads:
  - queue: { timeoutMs: 45s }
schedule:
  - at: 1s
    jitterMs: 0
    fault: { pause: { lasts: 40s } }
    target: { role: primary }
expect:
  - no-phantoms
  - nothing-lost
  - two-primaries.never
  - { measure: rto.redundancy, atMost: 60s }
timing: { recoverWithinMs: 30s }
