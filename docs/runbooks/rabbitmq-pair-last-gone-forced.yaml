# The wrong way for recovery 4, expected to fail: force_boot starts A, but promotes no mirror.
name: rabbitmq-pair-last-gone-forced
title: The node of a mirrored pair that stopped last is gone, and the other one is forced to boot
topology:
  rabbitmq: { nodes: 2, partitionHandling: ignore }
workloads:
  - queue: { ratePerSecond: 20, deadlineMs: 2s, receiveEvery: 1000 }
schedule:
  # A (rabbitmq-2, the mirror) dies first. B (rabbitmq-1, the leader) goes on, and confirms messages that A does not have.
  - at: 1s
    fault: { power-cycle: { offFor: 1s, services: stopped } }
    target: { named: [rabbitmq-2] }
  - at: 10s after previous
    step: stop-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    fault: { replace: { offFor: 1s } }
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: { exec: { command: [rabbitmqctl, force_boot], offline: true } }
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: wait
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { wait: { until: primary, withinMs: 10s } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
  # B is gone, and A has no role without the queue.
  - { measure: nodes-down, atMost: 2 }
timing: { recoverWithinMs: 1s }
