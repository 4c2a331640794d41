# Expected to fail: the primary returns with an empty disk before Sentinel has noticed that it was down.
# It is still the primary, and its replicas copy its empty data set.
name: redis-primary-returns-empty
title: The Redis primary returns empty before a failover
topology:
  redis-sentinel: {}
workloads:
  - set: { on: redis }
schedule:
  - at: 1s
    fault: { disk-wipe: { offFor: 1s } }
    target: { named: [redis-1] }
expect:
  - nothing-lost
