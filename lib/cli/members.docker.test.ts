import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { differences } from '../../suites/support/outcome.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { playbookOf, TINY_PROJECT, webTasks } from '../platforms/ansible/testing/tiny-project.ts';
import { EXAMPLES, setUpCompose } from './testing/compose-examples.ts';
import { runIn } from './testing/protocol-project.ts';

async function backupExample(): Promise<string> {
  await setUpCompose();
  const root = temporaryFolder();
  for (const name of ['images', 'backup'])
    cpSync(join(EXAMPLES, name), join(root, name), { recursive: true });
  return join(root, 'backup');
}

test.for([
  ['restore', []],
  ['restore-incomplete', ['lost-old-data']],
] as const)(
  'the example %s has the RPO of its backup, and fails by %j',
  async ([name, failsBy]) => {
    const { verdict, output, history } = await runIn(await backupExample(), name);
    expect(differences(verdict, { failsBy }), output).toEqual([]);
    const [backup = 0, wipe = 0, , start = 0] = history.events.of('injected').map(({ t }) => t);
    const ofWipe = (wanted: string) =>
      verdict.judgements.flatMap(({ measure, finding }) =>
        measure.name === wanted && finding.subject.faultIndex === 1 && finding.status === 'known'
          ? finding.value
          : [],
      )[0];
    expect(ofWipe('rpo')).toBeGreaterThan(1_900);
    expect(ofWipe('rpo')).toBeLessThan(wipe - backup + 500);
    expect(ofWipe('rto.all')).toBeGreaterThan(start - wipe);
  },
);

const ON_COMPOSE = `
name: replace
title: A new replica takes over
topology:
  compose:
    files: [compose.yaml]
    heldBack: [replica]
    systems: { db: { protocol: redis, nodes: [primary, replica], preloadMiB: 1 } }
workloads: [{ set: { on: db, ratePerSecond: 20, clients: 2 } }]
schedule:
  - { at: 0s, fault: { pause: { program: redis-server, lasts: 1s } }, target: all }
  - { at: after previous, step: join, target: { named: [replica] } }
  - { at: after recovery, step: retire, target: { named: [primary] } }
  - { at: after previous, step: { exec: { command: redis-cli replicaof no one } }, target: all }
expect: [nothing-lost, two-primaries.never]
`;

test('process 1 can be paused, and a Compose service that joins can take over the data and the clients', async () => {
  const cwd = await backupExample();
  writeFileSync(join(cwd, 'replace.yaml'), ON_COMPOSE);
  const { verdict, output, history } = await runIn(cwd, 'replace.yaml');
  expect(differences(verdict, { failsBy: [] }), output).toEqual([]);
  const { events } = history;
  expect(events.of('log').find(({ machine }) => machine === 'replica')?.t).toBeGreaterThan(
    events.of('injected')[1]?.t ?? Number.NaN,
  );
  expect(events.of('final-read').map(({ machine }) => machine)).toEqual(['replica']);
});

const LIST_PEERS = `
    - copy: { dest: /srv/peers, content: "{{ groups.web | join(',') }}" }`;

const ON_ANSIBLE = `
name: replace
title: A new host takes over
topology:
  ansible:
    playbooks: [site.yml]
    inventory: [inventory]
    heldBack: [web2]
    newHosts: [{ name: web3, host: 10.77.0.13, user: root, port: 22, groups: [web], addresses: {} }]
    systems: { site: { protocol: http, nodes: [web/web], port: 8080 } }
workloads: [{ requests: { on: site, ratePerSecond: 10, clients: 1 } }]
schedule:
  - { at: 0s, step: { exec: { command: grep -x web1 /srv/peers } }, target: all }
  - { at: after previous, step: join, target: { named: [web2] } }
  - { at: after previous, step: { exec: { command: grep web2 /srv/peers } }, target: all }
  - { at: after previous, fault: { pause: { program: python3, lasts: 1s } }, target: { named: [web2] } }
  - { at: after previous, step: retire, target: { named: [web1] } }
  - { at: after previous, step: { apply: { revision: next.yaml } }, target: all }
  - { at: after previous, step: { exec: { command: grep web3 /srv/peers } }, target: all }
  - { at: after previous, fault: { power-cycle: { offFor: 1s } }, target: { named: [web1, web2] } }
expect: [{ measure: longest-outage, atMost: 60s }]
`;

test('a host is in the inventory only from its join or its revision, and can then take over the clients', async () => {
  const cwd = temporaryFolder({
    ...TINY_PROJECT,
    'site.yml': playbookOf(LIST_PEERS + webTasks()),
    'blackstart.yaml': ON_ANSIBLE,
    more: '[web]\nweb3 ansible_host=10.77.0.13\n',
    'next.yaml': ON_ANSIBLE.replace('[inventory]', '[inventory, more]')
      .replace(/ +newHosts.*\n/, '')
      .replace(/schedule:.*(?=expect)/s, 'schedule: []\n'),
  });
  const { verdict, output, history } = await runIn(cwd);
  expect(differences(verdict, { failsBy: [] }), output).toEqual([]);
  expect(history.events.of('injection')[2]?.machines).toEqual(['web1', 'web2']);
  expect(history.events.of('injection')[6]?.machines).toEqual(['web2', 'web3']);
}, 600_000);
