- name: Create the user
  ansible.builtin.user:
    name: keystone
    system: true
    home: /var/lib/keystone

- name: Create the key repository
  ansible.builtin.file:
    path: /etc/keystone/fernet-keys
    state: directory
    owner: keystone
    mode: "0700"

# Key 0 is the staged one, and key 1 the primary.
- name: Install the Fernet keys
  ansible.builtin.copy:
    content: "{{ lookup('password', keystone_key_file ~ '-' ~ item ~ ' length=32 chars=ascii_letters') | b64encode }}"
    dest: /etc/keystone/fernet-keys/{{ item }}
    owner: keystone
    mode: "0600"
  loop: [0, 1]
  tags: [keys]

- name: Configure Keystone and Apache
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    group: keystone
    mode: "0640"
  loop: [/etc/keystone/keystone.conf, /etc/apache2/ports.conf]
  notify: Restart Keystone

- name: Set up the database
  run_once: true
  block:
    - name: Create Keystone's account
      community.mysql.mysql_user:
        name: keystone
        host: "%"
        password: "{{ database_password }}"
        priv: keystone.*:ALL
        login_unix_socket: /run/mysqld/mysqld.sock

    - name: Create the database
      community.mysql.mysql_db:
        name: keystone
        encoding: utf8
        login_unix_socket: /run/mysqld/mysqld.sock
      register: keystone_database

    - name: Create the tables, the administrator and the catalogue
      ansible.builtin.shell: keystone-manage db_sync && keystone-manage bootstrap
      environment:
        OS_BOOTSTRAP_PASSWORD: "{{ keystone_admin_password }}"
        OS_BOOTSTRAP_REGION_ID: RegionOne
        OS_BOOTSTRAP_PUBLIC_URL: "{{ keystone_url }}"
        OS_BOOTSTRAP_INTERNAL_URL: "{{ keystone_url }}"
      timeout: 300
      when: keystone_database is changed

- name: Start Keystone
  ansible.builtin.systemd_service:
    name: apache2
    enabled: true
    state: started
  register: keystone_start

- name: Write the administrator's clouds.yaml
  ansible.builtin.template:
    src: clouds.yaml.j2
    dest: "{{ playbook_dir }}/generated/clouds.yaml"
    mode: "0600"
  delegate_to: localhost
  become: false
  run_once: true
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
