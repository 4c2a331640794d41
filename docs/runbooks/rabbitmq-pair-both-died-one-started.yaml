# The wrong way for recovery 2, expected to fail: the operator waits for A before starting B.
# A waits for B's tables, and exits after 5 minutes.
name: rabbitmq-pair-both-died-one-started
title: Both nodes of a mirrored pair lose power, and only one is started
topology:
  rabbitmq: { nodes: 2, partitionHandling: ignore }
workloads:
  - queue: { ratePerSecond: 20, deadlineMs: 2s, receiveEvery: 1000 }
schedule:
  - at: 1s
    fault: { power-cycle: { offFor: 1s, services: stopped } }
    target: all
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { wait: { withinMs: 30s } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
timing: { recoverWithinMs: 1s }
