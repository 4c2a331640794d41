- name: A RabbitMQ cluster
  hosts: rabbitmq
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [rabbitmq]
