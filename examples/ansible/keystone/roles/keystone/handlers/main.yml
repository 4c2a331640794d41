- name: Restart Keystone
  ansible.builtin.shell: |
    set -e
    systemctl restart apache2
    python3 -c 'from urllib.request import urlopen; urlopen("http://{{ ansible_host }}:5000/v3")'
  throttle: 1
  when: keystone_start is not changed
