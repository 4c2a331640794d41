topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    systems:
      db: { protocol: redis, nodes: [kv/redis-server] }

scenarios:
  - name: blackout
    title: All machines lose power at once
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 3s, fault: { power-cycle: { offFor: 3s } }, target: all }
    expect: [{ measure: rto.all, atMost: 60s }, nothing-lost]
