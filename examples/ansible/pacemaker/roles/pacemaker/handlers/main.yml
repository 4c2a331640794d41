- name: Load the resources
  ansible.builtin.shell: |
    set -e
    cibadmin --replace --scope configuration --xml-file /root/configuration.xml
    crm_resource --wait --timeout 120s
  run_once: true
