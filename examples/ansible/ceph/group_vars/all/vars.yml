ceph_fsid: 3f1c9a52-7b0e-4d68-9c41-5a2e8d7f6b10
ceph_device: /dev/sdb
ceph_pools:
  - { name: images, size: 3, min_size: 2 }
  - { name: volumes, size: 3, min_size: 2 }
