name: rack-without-power
title: All machines lose power at once, for 5 s
topology: { galera: { overlays: [fixed/galera] } }
workloads:
  - set: { ratePerSecond: 300 }
schedule:
  - at: 1s
    jitterMs: 0
    fault: { power-cycle: { offFor: 5s } }
    target: all
expect:
  - no-phantoms
  - nothing-diverged
  - nothing-lost
  - two-primaries.never
  - { measure: rto.redundancy, atMost: 60s }
