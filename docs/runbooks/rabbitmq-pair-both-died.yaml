# Recovery 2 of a mirrored pair: both nodes died at once.
# Each thinks that the other one ran longer, so both must be started.
name: rabbitmq-pair-both-died
title: Both nodes of a mirrored pair lose power, and both are started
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
    target: all
  - at: after previous
    step: wait
    target: all
expect:
  - nothing-lost
  - { measure: rto.all, atMost: 60s }
  - { measure: rto.redundancy, atMost: 60s }
