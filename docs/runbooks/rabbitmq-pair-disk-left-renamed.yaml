# The wrong way for recovery 5, expected to fail: the new machine has a new host name.
# RabbitMQ looks for the data of that node name, finds none, and starts blank without an error.
name: rabbitmq-pair-disk-left-renamed
title: Only the disk of a mirrored pair’s last node is left, and moves to a new machine with a new name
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
    fault: { replace: { offFor: 1s } }
    target: { named: [rabbitmq-2] }
  - at: after previous
    fault: { replace: { offFor: 1s, disk: moved, address: new, hostname: rabbitmq-3 } }
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-1] }
  # A blank node looks for its peers for about a minute, and then starts alone.
  - at: after previous
    step: { wait: { withinMs: 3m } }
    target: { named: [rabbitmq-1] }
expect:
  - nothing-lost
timing: { recoverWithinMs: 1s }
