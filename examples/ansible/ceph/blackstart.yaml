# Chaos tests for this Ansible project. docs/reference/protocols/ceph.md in the package blackstart explains the settings.
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    disks:
      ceph: [/dev/sdb]
    systems:
      storage:
        protocol: ceph
        nodes: [ceph/ceph-osd@1st]
        monitors: [ceph1/ceph-mon@ceph1, ceph2/ceph-mon@ceph2, ceph3/ceph-mon@ceph3]
        preloadMiB: 8

scenarios:
  - name: storage-failover
    title: The machine with the most copies loses power
    workloads:
      - objects: { on: storage, ratePerSecond: 20, clients: 3 }
      - block: { on: storage, ratePerSecond: 10, clients: 3, blocks: 60 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 40s } }, until: served, target: { role: serving, of: storage } }
    expect:
      - { measure: rto.all, atMost: 30s }   # your limit for downtime
      - nothing-lost
