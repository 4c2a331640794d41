# A planned failover. The primary first refuses writes, so that it acknowledges none that its successor will lack.
name: redis-manual-failover
title: The Redis primary refuses writes, and then Sentinel is told to fail over
topology:
  redis-sentinel: {}
workloads:
  - set: { on: redis }
schedule:
  - at: 1s
    step: { exec: { command: [redis-cli, -e, config, set, min-replicas-to-write, '99'] } }
    target: { named: [redis-1], service: redis }
  - at: after previous
    step: { exec: { command: [redis-cli, -e, -p, '26379', sentinel, failover, mymaster] } }
    target: { named: [redis-2], service: sentinel }
  - at: after previous
    step: { wait: { until: replica } }
    target: { named: [redis-1], service: redis }
  - at: after previous
    step: { exec: { command: [redis-cli, -e, config, set, min-replicas-to-write, '0'] } }
    target: { named: [redis-1], service: redis }
  # Sentinel has made the server write its settings to its file.
  - at: after previous
    step: { exec: { command: [redis-cli, -e, config, rewrite] } }
    target: { named: [redis-1], service: redis }
expect:
  - nothing-lost
  - { measure: rto.all, atMost: 10s }
