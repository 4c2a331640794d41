- name: Recover a store whose append-only file is damaged
  hosts: store
  become: true
  gather_facts: false
  tasks:
    - name: Stop the store
      ansible.builtin.systemd: { name: store-container, state: stopped }

    - name: Cut off the damaged part
      ansible.builtin.command:
        cmd: >-
          docker run --rm --interactive --network none --volume store:/data {{ store_image }}
          redis-check-aof --fix /data/appendonlydir/appendonly.aof.manifest
        stdin: 'y'

    - name: Start the store
      ansible.builtin.systemd: { name: store-container, state: started }
