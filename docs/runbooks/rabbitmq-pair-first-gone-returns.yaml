# The wrong way for recovery 3, expected to fail: B forgets A, and then A is started with its old disk after all.
# A must be reset first. It believes that it is still a member, and ends with inconsistent_cluster.
name: rabbitmq-pair-first-gone-returns
title: The node of a mirrored pair that stopped first is forgotten, and returns with its old disk
topology:
  rabbitmq: { nodes: 2, partitionHandling: ignore }
workloads:
  - queue: { ratePerSecond: 20, deadlineMs: 2s, receiveEvery: 1000 }
schedule:
  # A (rabbitmq-2, the mirror) stops first. B (rabbitmq-1, the leader) goes on, and confirms messages that A does not have.
  - at: 1s
    step: stop-service
    target: { named: [rabbitmq-2] }
  - at: 2s after previous
    step: stop-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: wait
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: { exec: { command: [rabbitmqctl, forget_cluster_node, rabbit@rabbitmq-2] } }
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { wait: { until: replica, withinMs: 20s } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
timing: { recoverWithinMs: 1s }
