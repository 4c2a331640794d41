- name: Check whether this node has been in a cluster
  ansible.builtin.stat:
    path: /var/lib/mysql/grastate.dat
  register: galera_state

# With the socket, systemd holds port 3306 at boot, and the recovery after a crash cannot bind it.
- name: Disable socket activation
  ansible.builtin.systemd_service:
    name: mariadb.socket
    enabled: false
    state: stopped

- name: Configure MariaDB
  ansible.builtin.template:
    src: galera.cnf.j2
    dest: /etc/mysql/mariadb.conf.d/90-galera.cnf
    mode: "0644"
  notify: Restart MariaDB

- name: Bootstrap a new cluster
  ansible.builtin.command: galera_new_cluster
  run_once: true
  when:
    - ansible_play_hosts == groups.controllers
    - groups.controllers | map('extract', hostvars, ['galera_state', 'stat', 'exists']) is not any

- name: Start MariaDB
  ansible.builtin.systemd_service:
    name: mariadb
    enabled: true
    state: started

- name: Create the account of HAProxy's health check
  community.mysql.mysql_user:
    name: haproxy
    host: "%"
    login_unix_socket: /run/mysqld/mysqld.sock
  run_once: true
