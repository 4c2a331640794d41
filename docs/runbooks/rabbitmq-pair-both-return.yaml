# Recovery 1 of a mirrored pair: A stopped first, B last, and both return.
# A waits for B's tables, for 5 minutes at most. Start B first, or both within that time.
name: rabbitmq-pair-both-return
title: A mirrored pair was stopped, and both nodes return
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
  - at: 5s after previous
    step: start-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: wait
    target: all
expect:
  - nothing-lost
  - { measure: rto.all, atMost: 90s }
  - { measure: rto.redundancy, atMost: 90s }
