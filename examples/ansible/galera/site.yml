- name: Galera behind HAProxy and keepalived
  hosts: galera
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Install the packages, without starting their services
      ansible.builtin.apt:
        name: [mariadb-server, galera-4, python3-pymysql, haproxy, keepalived]
        install_recommends: false
        cache_valid_time: 86400
        policy_rc_d: 101
  roles: [galera, load_balancer]
