# Chaos tests for this Ansible project. docs/guides/ansible.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision, and tests its rollout
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    vaultPasswordFile: vault-password.txt
    units: [lb/haproxy, lb/keepalived]
    systems:
      db:
        protocol: mysql
        nodes: [galera/mariadb]
        through: 10.0.0.100:3306
        user: app
        password: $app_password

scenarios:
  - name: db-failover
    title: The machine that serves db loses power
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: db } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime, also during a rollout
      - nothing-lost

  - name: blackout
    title: All machines lose power at once
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 3s, fault: { power-cycle: { offFor: 3s } }, target: all }
    expect: [nothing-lost]   # a unit that stays down fails every scenario
