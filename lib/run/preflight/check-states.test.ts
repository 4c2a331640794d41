import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { membersOf, serversAt } from '../../clusters/built-in/clients/protocol.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { protocols } from '../../protocols/index.ts';
import type { SystemOptions } from '../../protocols/options.ts';
import { loadScenarios } from '../selection/suites.ts';
import { checkState } from './check-states.ts';

const topologies = (await loadScenarios()).map(({ topology }) => topology);
const systems = topologies.flatMap((topology) => topology.systems);
const controlPlane = topologies.find(({ name }) => name === 'control-plane')?.systems ?? [];

test('every system of a built-in scenario declares its states', () => {
  expect(systems.filter(({ states }) => states === undefined).map(({ name }) => name)).toEqual([]);
});

test.for(protocols)('the protocol $name declares its states', (protocol) => {
  const nodes = serversAt(1, [{ name: 'one', address: '192.0.2.1' }]);
  const options = { protocol: protocol.name, nodes: ['one'], password: '$A' } as SystemOptions;
  expect(protocol.system(membersOf('own', { nodes }), options).states).toBeDefined();
});

/** Only an earlier release has reported these. */
const FORMER_GALERA_KEYS = ['status', 'view', 'committed', 'flowControlPausedMs'];

test.for(globSync('fixtures/released/*/run/history.jsonl', { cwd: packageFolder }))(
  'every state that was observed in %s is accepted',
  (path) => {
    const polls = readFileSync(join(packageFolder, path), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter(({ type }) => type === 'observation');
    expect(polls).not.toEqual([]);
    for (const { system, state } of polls) {
      if (system === 'galera') for (const key of FORMER_GALERA_KEYS) delete state[key];
      checkState(system, state, systems.filter(({ name }) => name === system).slice(0, 1));
    }
  },
);

test.for([
  [{ keepalivd: 'MASTER' }, /a key of the state of .* or edge \(holds, .*found 'keepalivd'$/],
  [{ database: 'up' }, /^kill: expected a value of database that keystone reports \(reached, /],
  [{ database: 'reached', inUse: '' }, /expected keys of one system, found database with inUse$/],
] as const)('a topology of many systems refuses %j', ([state, message]) => {
  expect(() => checkState('kill', state, controlPlane)).toThrow(message);
});

test('a system that declares no states may report any', () => {
  const open = controlPlane.slice(0, 1).map(({ states: _, ...system }) => system);
  expect(() => checkState('kill', { own: 1 }, [...controlPlane, ...open])).not.toThrow();
});
