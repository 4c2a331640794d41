/** A web server on port 8080 that needs no package. `unit` adds lines to its `[Service]`. */
export const webTasks = (unit = ''): string => `
    - name: Write the unit
      copy:
        dest: /etc/systemd/system/web.service
        content: |
          [Service]
          ExecStart=/usr/bin/python3 -m http.server 8080 --directory /srv
          Restart=on-failure
          ${unit}
          [Install]
          WantedBy=multi-user.target
    - name: Start the server
      systemd_service: { name: web, state: started, enabled: "{{ web_enabled | default(true) }}" }
`;

/** A playbook for the group `web`. The tasks are indented by four spaces. */
export const playbookOf = (tasks: string): string => `- hosts: web
  become: true
  gather_facts: false
  tasks:${tasks}`;

/** The files of a project that provisions in seconds, for `temporaryFolder`. */
export const TINY_PROJECT: Readonly<Record<string, string>> = {
  inventory: '[web]\nweb1 ansible_host=10.77.0.11\nweb2 ansible_host=10.77.0.12\n',
  'site.yml': playbookOf(webTasks()),
};
