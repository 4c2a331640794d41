- name: Install the packages, without starting their services
  ansible.builtin.apt:
    name: [pacemaker, pacemaker-cli-utils, resource-agents, fence-agents, ipmitool, nginx]
    install_recommends: false
    update_cache: true
    cache_valid_time: 86400
    policy_rc_d: 101

- name: Leave the start of nginx to Pacemaker
  ansible.builtin.systemd_service:
    name: nginx
    enabled: false

- name: Configure Corosync
  ansible.builtin.template:
    src: corosync.conf.j2
    dest: /etc/corosync/corosync.conf
    mode: '0644'

- name: Start the cluster
  ansible.builtin.systemd_service:
    name: pacemaker
    state: started
    enabled: true

- name: Describe the resources
  ansible.builtin.template:
    src: configuration.xml.j2
    dest: /root/configuration.xml
    mode: '0600'
  notify: Load the resources

- name: Wait until the cluster has a DC
  ansible.builtin.command: crm_mon --one-shot
  register: status
  until: "'partition with quorum' in status.stdout"
  retries: 60
  delay: 2
  changed_when: false
  run_once: true
