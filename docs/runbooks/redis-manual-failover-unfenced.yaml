# The wrong way, expected to fail: SENTINEL FAILOVER alone.
# The old primary keeps its clients until a sentinel demotes it, and their writes are then discarded.
name: redis-manual-failover-unfenced
title: Sentinel is told to fail over while the Redis primary accepts writes
topology:
  redis-sentinel: {}
workloads:
  - set: { on: redis }
schedule:
  - at: 1s
    step: { exec: { command: [redis-cli, -e, -p, '26379', sentinel, failover, mymaster] } }
    target: { named: [redis-2], service: sentinel }
  - at: after previous
    step: { wait: { until: replica } }
    target: { named: [redis-1], service: redis }
expect:
  - nothing-lost
