# Chaos tests for this Ansible project. docs/reference/protocols/openstack.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision, and tests its rollout
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    units: [controllers/haproxy, controllers/keepalived]
    systems:
      db:
        protocol: mysql
        nodes: [controllers/mariadb]
        through: 10.0.0.100:3306
        user: keystone
        password: $database_password
        database: keystone
      cloud:
        protocol: openstack
        nodes: [controllers/apache2]
        through: 10.0.0.100:5000
        loginFile: generated/clouds.yaml   # the playbook writes it

scenarios:
  - name: controller-power
    title: The controller with the virtual IP loses power
    workloads:
      - projects: { on: cloud, ratePerSecond: 1, clients: 4, deadlineMs: 5s }
      - held-tokens: { on: cloud, ratePerSecond: 0.5, heldFor: 3s }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: project } }
    expect:
      - { measure: rto.all, atMost: 40s }   # your limit for downtime, also during a rollout
      - { measure: refused-tokens, atMost: 0 }
      - nothing-lost
