# Chaos tests for this Compose project. docs/guides/compose.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision
topology:
  compose:
    files: [compose.yaml]
    systems:
      db:
        protocol: mysql
        nodes: [galera1, galera2, galera3]
        through: haproxy:3306
        user: root
        password: $MARIADB_ROOT_PASSWORD

scenarios:
  - name: db-failover
    title: The node that serves db is killed, is partitioned, and loses power
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { kill: { downFor: 60s } }, until: served, target: { role: serving, of: db } }
      - { at: after recovery, fault: { partition: { lasts: 60s } }, until: served, target: { role: serving, of: db } }
      - { at: after recovery, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: db } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime
      - nothing-lost

  - name: db-proxy
    title: The only proxy of db is killed, and clients wait until it is back
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { kill: { downFor: 3s } }, target: { named: [haproxy] } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime
      - nothing-lost

  - name: blackout
    title: All machines lose power at once
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 3s, fault: { power-cycle: { offFor: 3s } }, target: all }
    expect: [nothing-lost]   # a service that stays down fails every scenario
