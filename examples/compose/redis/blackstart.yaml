# Chaos tests for this Compose project. docs/guides/compose.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision
topology:
  compose:
    files: [compose.yaml]
    systems:
      kv:
        protocol: redis
        nodes: [redis1, redis2, redis3]
        sentinels: [sentinel1, sentinel2, sentinel3]
        master: mymaster
        password: $REDIS_PASSWORD

scenarios:
  - name: kv-failover
    title: The node that serves kv loses power
    workloads:
      - set: { on: kv, name: kv, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: kv } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime
      - nothing-lost

  - name: blackout
    title: All machines lose power at once
    workloads:
      - set: { on: kv, name: kv, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 3s, fault: { power-cycle: { offFor: 3s } }, target: all }
    expect: [nothing-lost]   # a service that stays down fails every scenario
