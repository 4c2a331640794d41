# The wrong way for a warren, expected to fail: the passive node starts without the disk.
# HAProxy's check passes, and the clients reach an empty broker.
name: rabbitmq-warren-without-disk
title: The active machine of a warren loses power, and the passive node starts without the disk
topology:
  rabbitmq: { mode: warren }
workloads:
  - queue: { ratePerSecond: 20, deadlineMs: 2s, receiveEvery: 1000 }
schedule:
  - at: 1s
    fault: { power-cycle: { offFor: 1s, services: stopped } }
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: wait
    target: { named: [rabbitmq-2] }
expect:
  - nothing-lost
timing: { recoverWithinMs: 3s }
