- name: nginx and a virtual IP under Pacemaker
  hosts: cluster
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [pacemaker]
