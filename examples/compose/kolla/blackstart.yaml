# Chaos tests for this Compose project. docs/guides/compose.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision
topology:
  compose:
    files: [compose.yaml]
    machines:
      ctl1:
        services: [haproxy-1, keepalived-1, mariadb-1, memcached-1]
        address: 192.0.2.11/24
        sysctls: { net.ipv4.ip_nonlocal_bind: 1 }
      ctl2:
        services: [haproxy-2, keepalived-2, mariadb-2, memcached-2]
        address: 192.0.2.12/24
        sysctls: { net.ipv4.ip_nonlocal_bind: 1 }
      ctl3:
        services: [haproxy-3, keepalived-3, mariadb-3, memcached-3]
        address: 192.0.2.13/24
        sysctls: { net.ipv4.ip_nonlocal_bind: 1 }
    systems:
      db:
        protocol: mysql
        nodes: [mariadb-1, mariadb-2, mariadb-3]
        through: 192.0.2.250:3306
        user: root
        password: $MARIADB_ROOT_PASSWORD
      cache:
        protocol: memcached
        nodes: [memcached-1, memcached-2, memcached-3]

scenarios:
  - name: db-failover
    title: The controller that serves db loses power
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: db } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime
      - nothing-lost

  - name: vip-failover
    title: The controller that owns the virtual IP loses power
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: project } }
    expect:
      - { measure: rto.all, atMost: 20s }
      - nothing-lost
