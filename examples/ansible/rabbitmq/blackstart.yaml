# Chaos tests for this Ansible project. docs/guides/ansible.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision, and tests its rollout
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    vaultPasswordFile: vault-password.txt
    systems:
      mq:
        protocol: amqp
        nodes: [rabbitmq/rabbitmq-server]
        user: app
        password: $app_password
        queue: orders
        queueType: quorum

scenarios:
  - name: mq-failover
    title: The machine with the leader of the queue loses power
    workloads:
      - queue: { on: mq, name: mq, ratePerSecond: 20, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: primary, of: mq } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime, also during a rollout
      - nothing-lost
