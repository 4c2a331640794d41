- name: Remove the container of the old version
  hosts: store
  become: true
  gather_facts: false
  tasks:
    - name: Pull the new image
      ansible.builtin.command: docker pull {{ store_image }}

    - name: Stop the store
      ansible.builtin.systemd: { name: store-container, state: stopped }

    - name: Remove its container
      ansible.builtin.command: docker rm store

- ansible.builtin.import_playbook: site.yml
