virtual_ip: 10.0.0.100
app_password: "{{ vault_app_password }}"
