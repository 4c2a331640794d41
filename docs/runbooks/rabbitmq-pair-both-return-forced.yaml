# The wrong way for recovery 1, expected to fail: A waits for B, so the operator forces it to boot.
# A then has the older state, and B takes it over when it returns.
name: rabbitmq-pair-both-return-forced
title: A mirrored pair was stopped, and the node that stopped first is forced to boot
topology:
  rabbitmq: { nodes: 2, partitionHandling: ignore }
workloads:
  - queue: { ratePerSecond: 20, deadlineMs: 2s, receiveEvery: 1000 }
schedule:
  # A stops first. B goes on, and confirms messages that A does not have.
  - at: 1s
    step: stop-service
    target: { named: [rabbitmq-1] }
  - at: 2s after previous
    step: stop-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { exec: { command: [rabbitmqctl, force_boot], offline: true } }
    target: { named: [rabbitmq-1] }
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
    step: wait
    target: { named: [rabbitmq-2] }
expect:
  - nothing-lost
timing: { recoverWithinMs: 10s }
