# After a clean stop of all nodes, Galera marks the last one as safe to bootstrap.
- name: Start a cluster that was stopped
  hosts: galera
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the saved state
      ansible.builtin.slurp:
        src: /var/lib/mysql/grastate.dat
      register: grastate

    - name: Bootstrap the node that stopped last
      ansible.builtin.command: galera_new_cluster
      when: "'safe_to_bootstrap: 1' in grastate.content | b64decode"

    - name: Start the other nodes
      ansible.builtin.systemd_service:
        name: mariadb
        state: started
