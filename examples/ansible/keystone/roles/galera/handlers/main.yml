# A new node has just started with its configuration, and needs no restart.
- name: Restart MariaDB
  ansible.builtin.shell: |
    set -e
    systemctl restart mariadb
    until mariadb -e "SHOW STATUS LIKE 'wsrep_local_state_comment'" | grep -qw Synced; do sleep 1; done
  timeout: 300
  throttle: 1
  when: galera_state.stat.exists
