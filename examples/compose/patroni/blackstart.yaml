# Chaos tests for this Compose project. docs/guides/compose.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision
topology:
  compose:
    files: [compose.yaml]
    systems:
      store:
        protocol: postgresql
        nodes: [pg1, pg2, pg3]
        password: $POSTGRES_PASSWORD

scenarios:
  - name: store-failover
    title: The node that serves store loses power
    workloads:
      - set: { on: store, name: store, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 90s } }, until: served, target: { role: serving, of: store } }
    expect:
      - { measure: rto.all, atMost: 40s }   # your limit for downtime
      - nothing-lost

  - name: blackout
    title: All machines lose power at once
    workloads:
      - set: { on: store, name: store, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 3s, fault: { power-cycle: { offFor: 3s } }, target: all }
    expect: [nothing-lost]   # a service that stays down fails every scenario
