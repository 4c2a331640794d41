- name: Restart the daemons of one node at a time
  ansible.builtin.shell: |
    set -e
    systemctl restart 'ceph-mon@*' 'ceph-mgr@*' 'ceph-osd@*'
    timeout 300 sh -c 'until sleep 5 && ceph pg stat | grep -Eq "^([0-9]+) pgs: \1 active\+clean;"; do :; done'
  throttle: 1
  when: ceph_monitor is not changed
