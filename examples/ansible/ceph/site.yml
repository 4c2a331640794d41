- name: A Ceph cluster
  hosts: ceph
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [ceph]
