- hosts: kv
  become: true
  gather_facts: false
  tasks:
    - name: Install Redis
      ansible.builtin.apt: { name: redis-server, install_recommends: false, policy_rc_d: 101 }
    - name: Configure Redis for its next start
      ansible.builtin.copy:
        dest: /etc/redis/redis.conf
        content: |
          protected-mode no
          dir /var/lib/redis
          appendonly yes
          appendfsync always
          appenddirname first
    - name: Start Redis
      ansible.builtin.systemd_service: { name: redis-server, state: started, enabled: true }
