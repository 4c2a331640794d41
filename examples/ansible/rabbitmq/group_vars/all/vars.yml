app_password: "{{ vault_app_password }}"
rabbitmq_cookie: "{{ vault_rabbitmq_cookie }}"
