- name: Keystone and Galera behind HAProxy and keepalived
  hosts: controllers
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Install the packages, without starting their services
      ansible.builtin.apt:
        name: [mariadb-server, galera-4, python3-pymysql, haproxy, keepalived, python3-keystone, apache2, libapache2-mod-wsgi-py3]
        install_recommends: false
        cache_valid_time: 86400
        policy_rc_d: 101
        dpkg_options: force-confold,force-unsafe-io
  roles: [galera, load_balancer, keystone]
