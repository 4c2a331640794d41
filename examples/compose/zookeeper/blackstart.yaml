# Chaos tests for this Compose project. docs/guides/compose.md in the package blackstart explains the settings.
topology:
  compose:
    files: [compose.yaml]
    machines:
      node1: { services: [zk1, db1, agent1] }
      node2: { services: [zk2, db2, agent2] }
      node3: { services: [zk3, db3, agent3] }
    systems:
      db:
        protocol: mysql
        nodes: [db1, db2, db3]
        through: haproxy:3306
        user: app
        password: $APP_PASSWORD
        database: app

name: lease
title: The machine of the primary loses power, and that of the next one is cut off
workloads:
  - set: { on: db, ratePerSecond: 50, clients: 3 }
schedule:
  - { at: 1s, fault: { power-cycle: { offFor: 22s } }, target: { role: primary, of: db } }
  - { at: after recovery, fault: { partition: { lasts: 22s } }, target: { role: primary, of: db } }
expect:
  - { measure: rto.all, atMost: 20s }
  - nothing-lost
  - nothing-diverged
  - two-primaries.never
