# Playbooks under load: blackstart run runbooks.yaml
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
  - name: rolling-change
    title: A second run restarts nothing, and a new setting restarts one node at a time
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, step: { playbook: { restarts: none } }, target: all }
      - { at: after previous, step: { playbook: { arguments: [-e, galera_max_connections=300] } }, target: all }
    expect:
      - { measure: longest-outage, atMost: 20s }
      - nothing-lost

  - name: recovery
    title: All nodes are stopped, and a playbook starts the cluster again
    workloads:
      - set: { on: db, name: db, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, step: stop-service, target: { named: [db1], service: mariadb } }
      - { at: after previous, step: stop-service, target: { named: [db2], service: mariadb } }
      - { at: after previous, step: stop-service, target: { named: [db3], service: mariadb } }
      - { at: after previous, step: { playbook: { file: recover.yml } }, target: all }
    expect:
      - { measure: longest-outage, atMost: 90s }
      - nothing-lost
