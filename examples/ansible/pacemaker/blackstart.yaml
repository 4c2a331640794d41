# Chaos tests for this Ansible project. docs/guides/fencing.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision, and tests its rollout
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    bmcs:
      all: { address: $bmc_address, user: $bmc_user, password: $bmc_password }
    systems:
      web:
        protocol: http
        nodes: [cluster/pacemaker]
        through: 10.0.4.100:80
        activePassive: true

scenarios:
  - name: web-failover
    title: The active node loses power, and the other one fences it and takes over
    workloads:
      - requests: { on: web, name: web, ratePerSecond: 20, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: primary, of: web } }
    expect:
      - { measure: rto.all, atMost: 45s }   # your limit for downtime, also during a rollout
      - { measure: two-primaries, atMost: 0s }
      - { measure: fenced-per-fault, atMost: 1 }
