import type { Wording } from '../../../model/deployment/plan.ts';

export const WORDING: Wording = {
  project: 'playbook',
  page: 'docs/guides/ansible.md',
  start: 'ansible-playbook',
  hints: {
    unknownService: 'Write <host or group>/<unit>, such as galera/mariadb.',
    noNetwork: 'Give the host an `ansible_host`.',
    sharedMachine: 'Name each host once, with one unit.',
    strayAddress: 'Give the subnet in `networks`.',
    relativePath: 'The path is relative to the folder in which Ansible runs.',
    downAfterBoot: 'To need no operator, enable their units.',
  },
};
