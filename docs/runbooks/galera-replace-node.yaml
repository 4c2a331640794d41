# A machine dies for good. Its successor has a new address and no data, and gets a full state transfer (SST) under load.
# With rsync, the donor serves no clients meanwhile, so one node of three carries the load.
name: galera-replace-node
title: A Galera node is replaced, and gets a full state transfer under load
topology:
  galera: { preloadMiB: 100 }
workloads:
  - set: { ratePerSecond: 50 }
schedule:
  - at: 1s
    fault: { replace: { offFor: 10s, address: new } }
    target: { named: [galera-3] }
  - at: after previous
    step: { wait: { until: primary, withinMs: 90s } }
    target: { named: [galera-3] }
expect:
  - nothing-lost
  - nothing-diverged
  - { measure: longest-outage, atMost: 14s }
  - { measure: rto.redundancy, atMost: 90s }
