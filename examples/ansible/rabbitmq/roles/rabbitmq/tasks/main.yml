# A node that starts without its configuration forms a cluster of its own.
- name: Install RabbitMQ, without starting it
  ansible.builtin.apt:
    name: rabbitmq-server
    install_recommends: false
    cache_valid_time: 86400
    policy_rc_d: 101
  register: rabbitmq_package

- name: Send the log to the journal
  ansible.builtin.copy:
    src: journal.conf
    dest: /etc/systemd/system/rabbitmq-server.service.d/
    mode: "0644"
  register: rabbitmq_unit
  notify: Restart RabbitMQ

- name: Configure RabbitMQ
  ansible.builtin.template:
    src: "{{ item.key }}.j2"
    dest: "{{ item.value }}"
    owner: rabbitmq
    group: rabbitmq
    mode: "0400"
  with_dict:
    advanced.config: /etc/rabbitmq/advanced.config
    cookie: /var/lib/rabbitmq/.erlang.cookie
    definitions.json: "{{ rabbitmq_definitions }}"
    rabbitmq-env.conf: /etc/rabbitmq/rabbitmq-env.conf
    rabbitmq.conf: /etc/rabbitmq/rabbitmq.conf
    enabled_plugins: /etc/rabbitmq/enabled_plugins
  notify: Restart RabbitMQ

# New nodes start in turn: one that is booting while another creates the virtual host never starts that host.
# Old nodes start together, because they may wait for each other.
- name: Start RabbitMQ
  ansible.builtin.systemd_service:
    name: rabbitmq-server
    daemon_reload: "{{ rabbitmq_unit is changed }}"
    enabled: true
    state: started
  throttle: "{{ 1 if rabbitmq_package is changed else 0 }}"
  register: rabbitmq_start
