import { PIECES } from './pieces.ts';

/** A project in two versions: `«old|new»` marks each change, and `| name` is a filter. `NEW` is set on new machines. */
const PROJECT: Readonly<Record<string, string>> = {
  ...PIECES,
  'ansible.cfg': '[defaults]\ngathering = explicit\nvault_password_file = password',
  password: 'made-up',
  hosts: `[db]
m1 ansible_connection=local of_host=«1|2» spare=«1|2» ansible_user=«a|b» ansible_usr=«a|b»`,
  'README.md': '«a|b»',
  'group_vars/all.yml': `
direct: «1|2»
outer: "x{{ inner }}"
inner: «a|b»
in_template: «[a]|[b]»
in_dead_branch: «1|2»
by_lookup: «1|2»
by_vars: «1|2»
in_title: «1|2»
in_handler: «1|2»
in_skipped: «false|true»
switch: «true|false»
overridden: 9
reformatted: «"{{a}}"|'{{ a }}'»
«forgotten|misspelt»: 1
«dropped: 1|»`,
  'site.yml': '- import_playbook: db.yml\n  «|when: true»',
  'db.yml': `
- name: Rolling
  hosts: db
  «serial: 1|»
  vars: { of_play: «1|2» }
  roles:
    - { role: db, parameter: «1|2» }
    - pieces
    «|- { role: idle }»`,
  'roles/idle/tasks/main.yml': '- { debug: , when: false }',
  'roles/base/tasks/main.yml': '- debug:',
  'roles/db/meta/main.yml': 'galaxy_info: { author: «a|b» }\ndependencies: [«|base»]',
  'roles/db/defaults/main.yml': 'overridden: «1|2»',
  'roles/db/vars/Debian.yml': 'package: "«a|b»{{ direct }}"',
  'roles/db/vars/RedHat.yml': 'package: "«a|b»{{ direct }}"',
  'roles/db/templates/used.j2':
    '«a|b»{% for spare in in_template %}{{ spare }}{% endfor %}{% if not direct %}{{ in_dead_branch }}{% endif %}',
  'roles/db/templates/unused.j2': '«a|b»',
  'roles/db/handlers/main.yml': `
- { name: Restart, debug: { msg: "«a|b» {{ in_handler }}" } }
- { name: «reload|Reload», «systemd: name=a enabled=yes|ansible.builtin.systemd_service: { enabled: true, name: a }» }
- { name: Roll, include_tasks: roll.yml }
«- { name: Obsolete, debug: }|»`,
  'roles/db/tasks/plain.json': '[{"debug": "msg=«a|b»", "when": false}]',
  'roles/db/files/data.yml': 'key: «a|b»',
  'roles/db/files/piped.txt': 'piped «a|b»',
  'roles/db/tasks/roll.yml': '- { name: In a handler, debug: msg=«a|b» }',
  'roles/db/tasks/RedHat.yml': `
«- { name: Wait, command: wait }|»
- { name: Start, command: start }
«|- { name: Wait, command: wait }»
«- { name: Moved, command: move }|»`,
  'roles/db/tasks/more.yml': `
- { name: Not included, debug: msg=«c|d» }
«|- { name: Moved, command: move }»`,
  'roles/db/tasks/main.yml': `
- include_vars: Debian.yml
- import_tasks: plain.json
- debug:
    msg:
      - "{{ direct }}"
      - "{{ outer }} {{ hostvars.m1.of_host }} {{ lookup('vars', 'by_' + 'lookup') }} {{ vars['by_' + 'vars'] }}"
      - "{{ overridden }} {{ dropped | default(0) }} {{ of_play }} {{ parameter }} {{ package }} {{ secret }}"
      - "{{ lookup('template', 'used.j2') }} {{ lookup('file', 'data.yml') }} {{ lookup('pipe', 'cat roles/db/files/*.txt') }}"
  changed_when: lookup('env', 'NEW') != ''
  register: config
  notify: [Restart, Roll]
- { name: Like a handler, debug: msg=«e|f», when: config is changed }
- { name: Install, debug: msg=«g|h», when: "lookup('env', 'NEW') != ''" }
- { name: "Skipped {{ in_title }}", template: src=unused.j2 dest=/«a|b», when: in_skipped and direct == 0 }
- { debug: , when: switch }
- block: [{ name: Own, debug: "msg={{ of_task }}{{ of_block }}", vars: { of_task: «1|2», of_tsak: «1|2» } }]
  vars: { of_block: «1|2», of_blok: «1|2» }
- { name: Turned off, debug: msg=off, when: «true|false» }
- { name: Notifies, debug: msg=notifies«, notify: Restart|» }
- { name: New item, debug: , loop: [1«|, 2»], when: item == 1 }
- { name: Good item, debug: , loop: [3«|, 1»], when: item == 1 }
- { name: Tagged, debug: msg=«i|j», tags: never }
- block: [{ name: In a block, debug: msg=block }]
  rescue: [{ name: Rescue, debug: msg=rescue }]
  «|run_once: true»
«- { name: Removed, debug: msg=removed }|- { name: Flush, meta: flush_handlers }»
«- { name: Removed and skipped, debug: msg=gone, when: false }|»
- name: «old name|New name»
  «file: path={{x}} mode=0644|ansible.builtin.file: { path: "{{ x }}", mode: 0644 }»
  when: «false and ansible_os_family == "a"|[false, "ansible_facts['os_family']=='a'"]»
  notify: «reload|Reload»`,
  'group_vars/db.yml': `secret: !vault |
  $ANSIBLE_VAULT;1.1;AES256
  «316231333531623435393534313563336462613762633732303961326464336466643564303364303763626162393231396134333431373965396339613063380a396335623037376562373234363561306432356437323137386132346337313236663766386563383133666232336464356233613536633236633566303931390a6166653264653662326566656132373332313131623531343732366263336336|356239323536333039326631386233313530646432363566646533363531623634373037393765663866656332616231666533636231343865343832376636300a666564613961346465336162363131336539643236343666643035653331306661323139356232626566613331633332623063306365646239376264666562370a6631613733363263626138653366343633633234646136376562623763383236»`,
};

export const filesOf = (version: 'baseline' | 'candidate'): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(PROJECT).map(([name, text]) => [
      name,
      text.replaceAll(/«(.*?)\|(?! \w)(.*?)»/g, version === 'baseline' ? '$1' : '$2'),
    ]),
  );
