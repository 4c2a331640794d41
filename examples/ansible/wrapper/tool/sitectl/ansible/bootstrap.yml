- name: Prepare the hosts
  hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Install Docker
      ansible.builtin.apt: { name: docker.io, install_recommends: false, update_cache: true }
