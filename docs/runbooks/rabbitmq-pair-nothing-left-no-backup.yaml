# The wrong way for recovery 6, expected to fail: there is no backup of the definitions.
# The nodes run, but the queue does not exist, and clients that do not declare it stay down.
name: rabbitmq-pair-nothing-left-no-backup
title: Nothing is left of a mirrored pair, and a new one starts without definitions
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
    target: all
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  # A blank node looks for its peers for about a minute, and then starts alone.
  - at: after previous
    step: { wait: { withinMs: 3m } }
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: wait
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: { wait: { until: primary, withinMs: 5s } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
timing: { recoverWithinMs: 1s }
