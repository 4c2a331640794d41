- name: Reload HAProxy
  ansible.builtin.systemd_service:
    name: haproxy
    state: reloaded

- name: Reload keepalived
  ansible.builtin.systemd_service:
    name: keepalived
    state: reloaded
