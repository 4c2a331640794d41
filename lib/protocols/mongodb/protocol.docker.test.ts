import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { initIn } from '../../cli/testing/init-project.ts';
import { type ProjectOptions, protocolProject, runIn } from '../../cli/testing/protocol-project.ts';

const LOGIN = { user: '$MONGO_INITDB_ROOT_USERNAME', password: '$MONGO_INITDB_ROOT_PASSWORD' };
// Each client has 400 ms for an operation. On a busy host, a write to a majority through mongos takes over 100 ms.
const LOAD = { on: 'documents', ratePerSecond: 20, clients: 8, deadlineMs: '2s' };
const SET = { set: { ...LOAD, readEvery: 20 } };
const BLACKOUT = {
  at: 'after recovery',
  fault: { 'power-cycle': { offFor: '1s' } },
  target: 'all',
};
const SERVING = { role: 'serving', of: 'documents' };
const SAFE = {
  workloads: [SET, { register: LOAD }],
  expect: ['nothing-lost', 'no-phantoms', 'linearizable'],
};
const LOSING = { workloads: [SET], expect: ['nothing-lost'] };

/** Checks what `init` finds. The result runs a scenario with that, and with a write concern. */
async function initialised(file: string, found: object, options: ProjectOptions = {}) {
  const cwd = await protocolProject('mongodb', { images: ['mongodb'], ...options });
  renameSync(join(cwd, file), join(cwd, 'compose.yaml'));
  const { topology, output, text } = await initIn(cwd);
  const documents = { protocol: 'mongodb', ...found };
  expect(topology.systems, output).toEqual({ documents });
  expect(text, output).not.toMatch(/# TODO/);
  return async (concern: object, scenario: object) => {
    const compose = { ...topology, systems: { documents: { ...documents, ...concern } } };
    const scenarios = [{ name: 'control', title: 'A control', ...scenario }];
    writeFileSync(join(cwd, 'blackstart.yaml'), stringify({ topology: { compose }, scenarios }));
    const { verdict, history, measurements, output } = await runIn(cwd, 'control');
    const valueOfMeasure = (name: string) =>
      measurements
        .filter(({ measure }) => measure.name === name)
        .flatMap(({ findings }) => findings)
        .map((one) => (one.status === 'known' ? one.value : one.status))[0];
    const reads = history.events.of('final-read').filter(({ elements }) => elements?.length);
    return {
      output,
      verdict: verdict.kind,
      lost: valueOfMeasure('lost-writes'),
      diverged: valueOfMeasure('divergence'),
      twoPrimaries: valueOfMeasure('two-primaries'),
      read: reads.map(({ machine }) => machine),
    };
  };
}

const some = expect.toSatisfy((count: number) => count > 0);

test('a replica set with an arbiter and TLS rolls writes back, unless w is majority', async () => {
  const run = await initialised(
    'compose.yaml',
    { nodes: ['arbiter', 'one', 'two'], tls: { ca: 'certs/ca.pem' }, ...LOGIN },
    { certificateFor: ['one', 'two', 'arbiter', 'localhost'] },
  );
  const read = ['one', 'two'];
  const cut = (lasts: string) => ({ at: '1s', fault: { partition: { lasts } }, target: SERVING });
  const usual = await run({}, { ...LOSING, schedule: [{ ...cut('60s'), until: 'served' }] });
  expect(usual, usual.output).toMatchObject({ verdict: 'fail', lost: some, diverged: 0, read });
  // With an arbiter, no write reaches a majority until the partition ends.
  const safe = await run({ w: 'majority' }, { ...SAFE, schedule: [cut('20s'), BLACKOUT] });
  expect(safe, safe.output).toMatchObject({ verdict: 'pass', lost: 0, diverged: 0, read });
}, 900_000);

test('a shard behind mongos rolls writes back with w: 1, and not by default', async () => {
  const read = ['a1', 'a2', 'a3', 'b1', 'b2'];
  const run = await initialised('sharded.yaml', {
    nodes: [...read, 'config'],
    through: 'mongos:27017',
    ...LOGIN,
  });
  const partition = { lasts: '60s', shape: 'custom', cuts: 'a1 <> a2; a1 <> a3' };
  const schedule = [{ at: '1s', fault: { partition }, until: 'served', target: { named: ['a1'] } }];
  const waivers = [{ measure: 'missed-load', reason: 'Both shards have the same settings.' }];
  const usual = await run({}, { ...SAFE, schedule, waivers });
  expect(usual, usual.output).toMatchObject({
    verdict: 'pass',
    lost: 0,
    diverged: 0,
    twoPrimaries: 0,
    read,
  });
  // mongos may hide the failover from the set, but not from the linearizable reads of the register.
  const fast = await run({ w: 1 }, { ...LOSING, workloads: SAFE.workloads, schedule });
  expect(fast, fast.output).toMatchObject({ verdict: 'fail', lost: some, diverged: 0, read });
}, 900_000);

test('a single server without a login keeps its journaled writes in a power cut', async () => {
  const run = await initialised('single.yaml', { nodes: ['only'], port: 27000 });
  const safe = await run({ journal: true }, { ...SAFE, schedule: [{ ...BLACKOUT, at: '2s' }] });
  expect(safe, safe.output).toMatchObject({ verdict: 'pass', lost: 0, read: ['only'] });
}, 900_000);
