# A deployment tool that wraps Ansible, in the manner of Kolla-Ansible. Build the server's image first:
#   docker build -t registry.example.com/sitectl/redis:1 image
topology:
  ansible:
    controller: { requirements: requirements.txt }
    environment: [SITECTL_CONFIG=config]
    command: [sitectl bootstrap, sitectl deploy]
    rollout: sitectl reconfigure "$@"
    upgrade: sitectl upgrade "$@"
    containerImages: ['registry.example.com/sitectl/*:1']
    names: { store.example.com: 10.0.2.11 }
    units: [store/docker]
    systems:
      store:
        protocol: redis
        nodes: [store/store-container]
        password: $store_password   # sitectl passes config/passwords.yml to Ansible

scenarios:
  - name: operations
    title: The store loses power, is reconfigured, and is recovered from a damaged file
    workloads:
      - set: { on: store, ratePerSecond: 20 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 1s } }, target: all }
      - { at: after recovery, step: { playbook: { arguments: [-e, store_max_clients=2000] } }, target: all }
      - { at: after recovery, step: stop-service, target: { named: [store1], service: store-container } }
      - at: after previous
        step: { exec: { command: 'printf "*1\r\ndamage\r\n" | tee -a /var/lib/docker/volumes/store/_data/*/*.incr.aof' } }
        target: { named: [store1], service: docker }
      - { at: after previous, step: { playbook: { command: sitectl recover } }, target: all }
    expect:
      - { measure: longest-outage, atMost: 90s }
      - nothing-lost
