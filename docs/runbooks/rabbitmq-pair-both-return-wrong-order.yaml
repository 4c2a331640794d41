# The wrong way for recovery 1, expected to fail: the nodes are started one at a time, and A comes first.
# A waits for B's tables, while the operator waits for A.
name: rabbitmq-pair-both-return-wrong-order
title: A mirrored pair was stopped, and the node that stopped first is started alone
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
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { wait: { withinMs: 30s } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
timing: { recoverWithinMs: 1s }
