# The tests of blackstart.yaml, with client.py as the load. docs/guides/compose-client.md in the package blackstart explains it.
#   blackstart run own-client.yaml
topology:
  compose:
    files: [compose.yaml]
    profiles: [test]
    systems:
      store:
        protocol: client
        nodes: [pg1, pg2, pg3]
        client: client
        roles: true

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
