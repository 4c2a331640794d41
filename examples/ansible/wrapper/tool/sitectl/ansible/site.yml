- name: Deploy or reconfigure the store
  hosts: store
  become: true
  gather_subset: ['!all', '!min', network]
  tasks:
    - name: Create the folder of the configuration
      ansible.builtin.file: { path: /etc/store, state: directory, mode: '700' }

    - name: Write the configuration and the unit
      ansible.builtin.template: { src: '{{ item | basename }}.j2', dest: '{{ item }}', mode: '644' }
      loop: [/etc/store/redis.conf, /etc/systemd/system/store-container.service]
      notify: Restart the store

    - name: Create the container
      ansible.builtin.command: >-
        docker create --name store --privileged --network host
        --volume /etc/store:/etc/store:ro --volume store:/data --volume logs:/var/log/store {{ store_image }}
      register: created
      changed_when: created.rc == 0
      failed_when: created.rc != 0 and 'already in use' not in created.stderr
      notify: Restart the store
      when: sitectl_action in ['deploy', 'upgrade']

  post_tasks:
    - name: Wait for the store
      ansible.builtin.wait_for: { host: '{{ store_fqdn }}', port: 6379, timeout: 60 }

  handlers:
    - name: Restart the store
      ansible.builtin.systemd: { name: store-container, state: restarted, enabled: true, daemon_reload: true }
