# It follows "Manual Deployment" in Ceph's documentation.
- name: Install Ceph
  ansible.builtin.apt:
    name: [ceph-mon, ceph-mgr, ceph-osd]
    install_recommends: false
    update_cache: true
    cache_valid_time: 86400

- name: Configure Ceph
  ansible.builtin.template:
    src: ceph.conf.j2
    dest: /etc/ceph/ceph.conf
    mode: "0644"
  notify: Restart the daemons of one node at a time

- name: Generate the first keys
  ansible.builtin.command: ceph-authtool --gen-print-key
  loop: [monitors, administrator]
  register: ceph_keys
  run_once: true
  changed_when: false
  no_log: true

- name: Store the administrator's key
  ansible.builtin.copy:
    dest: /etc/ceph/ceph.client.admin.keyring
    force: false
    mode: "0600"
    content: |
      [client.admin]
      key = {{ ceph_keys.results[1].stdout }}
      caps mon = "allow *"
      caps mgr = "allow *"
      caps osd = "allow *"

- name: Create the monitor
  ansible.builtin.shell:
    creates: /var/lib/ceph/mon/ceph-{{ inventory_hostname }}
    stdin: |
      [mon.]
      key = {{ ceph_keys.results[0].stdout }}
      caps mon = "allow *"
    cmd: |
      set -e
      cd "$(mktemp -d)"
      cat - /etc/ceph/ceph.client.admin.keyring > keyring
      monmaptool --create --fsid {{ ceph_fsid }} --enable-all-features monmap
      {% for host in groups.ceph %}
      monmaptool --addv {{ host }} '[v2:{{ hostvars[host].ansible_host }}:3300,v1:{{ hostvars[host].ansible_host }}:6789]' monmap
      {% endfor %}
      ceph-mon --mkfs -i {{ inventory_hostname }} --monmap monmap --keyring keyring --log-file=
      rm keyring
      chown -R ceph: /var/lib/ceph/mon
      systemctl enable --now ceph-mon@{{ inventory_hostname }}
  register: ceph_monitor

- name: Create the manager
  ansible.builtin.shell:
    creates: "{{ folder }}/keyring"
    cmd: |
      set -e
      mkdir -p {{ folder }}
      ceph auth get-or-create mgr.{{ inventory_hostname }} mon 'allow profile mgr' osd 'allow *' mds 'allow *' -o {{ folder }}/keyring
      chown -R ceph: {{ folder }}
      systemctl enable --now ceph-mgr@{{ inventory_hostname }}
  vars:
    folder: /var/lib/ceph/mgr/ceph-{{ inventory_hostname }}

- name: Create the OSD
  ansible.builtin.shell:
    creates: /var/lib/ceph/osd/ceph-*/ready
    cmd: |
      set -e
      echo 'z {{ ceph_device }} 0660 ceph ceph' > /etc/tmpfiles.d/ceph-device.conf
      systemd-tmpfiles --create ceph-device.conf
      uuid=$(cat /proc/sys/kernel/random/uuid)
      key=$(ceph-authtool --gen-print-key)
      id=$(printf '{"cephx_secret": "%s"}' $key | ceph osd new $uuid -i -)
      mkdir -p /var/lib/ceph/osd/ceph-$id
      cd /var/lib/ceph/osd/ceph-$id
      ceph-authtool --create-keyring keyring --name osd.$id --add-key $key > /dev/null
      ln -s {{ ceph_device }} block
      chown -R ceph: .
      ceph-osd -i $id --mkfs --osd-uuid $uuid --setuser ceph --setgroup ceph
      systemctl enable --now ceph-osd@$id

- name: Create the pools, and set their sizes
  ansible.builtin.shell: |
    set -e
    ceph osd pool ls detail | grep -q "'{{ item.name }}' replicated size {{ item.size }} min_size {{ item.min_size }} " && exit
    ceph osd pool create {{ item.name }} 16
    ceph osd pool application enable {{ item.name }} rbd
    ceph osd pool set {{ item.name }} size {{ item.size }} --yes-i-really-mean-it
    ceph osd pool set {{ item.name }} min_size {{ item.min_size }}
    echo changed
  loop: "{{ ceph_pools }}"
  register: ceph_pool
  changed_when: "'changed' in ceph_pool.stdout"
  run_once: true
