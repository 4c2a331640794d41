# The wrong way, expected to fail: two of three machines are switched off and replaced at once.
# The last node has no majority, and waits for peers that never return. The new nodes find no primary component.
name: galera-replace-two-nodes
title: Two Galera nodes of three are replaced at once
topology:
  galera: {}
workloads:
  - set: { ratePerSecond: 50 }
schedule:
  - at: 1s
    fault: { replace: { offFor: 10s } }
    target: { named: [galera-2, galera-3] }
expect:
  - { measure: rto.all, atMost: 30s }
timing: { recoverWithinMs: 30s }
