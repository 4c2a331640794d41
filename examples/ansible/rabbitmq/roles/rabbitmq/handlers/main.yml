# systemd waits until the node has booted. A node that has just started needs no restart.
- name: Restart RabbitMQ
  ansible.builtin.systemd_service:
    name: rabbitmq-server
    state: restarted
  throttle: 1
  when: rabbitmq_start.status.ActiveState == 'active'
