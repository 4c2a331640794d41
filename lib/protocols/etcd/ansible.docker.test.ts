import { expect, test } from 'vitest';
import { differences } from '../../../suites/support/outcome.ts';
import { shortenBlackout } from '../../cli/testing/init-project.ts';
import { runIn } from '../../cli/testing/protocol-project.ts';
import { runInProcess } from '../../cli/testing/run-in-process.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';

const PLAYBOOK = `
- hosts: locks
  become: true
  gather_facts: false
  tasks:
    - name: Configure the member before its package starts it
      copy:
        dest: /etc/default/etcd
        content: |
          ETCD_NAME={{ inventory_hostname }}
          ETCD_INITIAL_CLUSTER=one=http://10.77.0.11:2380,two=http://10.77.0.12:2380
          ETCD_LISTEN_PEER_URLS=http://{{ ansible_host }}:2380
          ETCD_INITIAL_ADVERTISE_PEER_URLS=http://{{ ansible_host }}:2380
          ETCD_LISTEN_CLIENT_URLS=http://{{ ansible_host }}:2379
          ETCD_ADVERTISE_CLIENT_URLS=http://{{ ansible_host }}:2379
    - name: Install etcd
      apt: { name: etcd-server, update_cache: true, install_recommends: false }
    - name: Start it
      systemd_service: { name: etcd, state: started, enabled: true }
`;

test('a playbook for etcd goes from init to a pass in a power cut', async () => {
  const cwd = temporaryFolder({
    hosts: '[locks]\none ansible_host=10.77.0.11\ntwo ansible_host=10.77.0.12\n',
    'site.yml': PLAYBOOK,
  });
  const { stdout, stderr } = await runInProcess(['init', 'site.yml', '-i', 'hosts'], { cwd });
  expect(stdout + stderr).toContain(
    'found coordination (etcd): locks/etcd; a test operation succeeded',
  );
  shortenBlackout(cwd);
  const { verdict, output } = await runIn(cwd, 'blackout');
  expect(differences(verdict, { failsBy: [] }), output).toEqual([]);
  expect(verdict.judgements.map(({ measure }) => measure.name)).toContain('lost-writes');
}, 600_000);
