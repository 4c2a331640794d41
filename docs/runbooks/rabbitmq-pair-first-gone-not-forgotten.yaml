# The wrong way for recovery 3, expected to fail: the new node starts while B still counts the old one as a member.
name: rabbitmq-pair-first-gone-not-forgotten
title: The node of a mirrored pair that stopped first is replaced, and not forgotten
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
    step: start-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: wait
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { wait: { until: replica, withinMs: 30s } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
timing: { recoverWithinMs: 1s }
