import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { predictionsOf } from '../../../configuration/predict/system-predictions.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { kill } from '../../../faults/process/kill.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import { at } from '../../../model/scenario/schedule.ts';
import type { Observation } from '../../../model/scenario/system.ts';
import { role } from '../../../model/scenario/target.ts';
import { parseTopology } from '../../../scenario/files/parse-parts.ts';
import { promiseFor, promiseNamed } from '../../../tools/search/subject.ts';
import { register } from '../../../workloads/register.ts';
import { forgetOwnProducts } from '../index.ts';
import { defineProduct } from './define-product.ts';
import type { ProductDefinition } from './definition.ts';
import { defaultRedundancy, duringStartup, watchNode } from './system.ts';

const folder = mkdtempSync(join(tmpdir(), 'blackstart-own-'));
afterAll(() => {
  forgetOwnProducts();
  rmSync(folder, { recursive: true });
});
writeFileSync(join(folder, 'mine.conf'), '# seconds\nelection = "2"\n');
writeFileSync(join(folder, 'Dockerfile'), 'ARG BASE\nFROM $BASE\n');

const least: ProductDefinition = {
  name: 'mine',
  image: folder,
  port: 1,
  poll: async () => ({}),
  dataModels: { register: { execute: async () => ({ type: 'ok' }) } },
};

const mine = defineProduct({
  ...least,
  config: { folder, target: '/etc/mine' },
  failover: (setting) => {
    const seconds = Number(setting('election'));
    return { minMs: 1_000 * seconds, maxMs: 2_000 * seconds, knob: 'election' };
  },
  survives: { workloads: [register({ on: 'mine' })], expect: [], faults: ['kill', 'pause'] },
});

test('all errors in a definition are reported at once, before anything is started', () => {
  const wrong = {
    name: 'yours',
    image: '/nowhere',
    port: '4222',
    memoryMiB: '1g',
    args: () => [],
    dataModels: { set: {}, sets: { execute: async () => ({ type: 'ok' }) } },
    data: ['var/lib/mine'],
    survives: { expect: [] },
  };
  const define = () => defineProduct(wrong as unknown as ProductDefinition);
  for (const words of [
    'image: expected a folder with a Dockerfile, found none in /nowhere',
    'port: ',
    'memoryMiB: ',
    'args',
    'poll: expected a function, found nothing',
    'dataModels.set.execute: expected a function',
    /dataModels: expected a data model \(bank, .*register.*\), found sets/,
    'data.0: expected the absolute path of a folder in the image, found "var/lib/mine"',
    'survives.workloads: expected a list of workloads, found nothing',
  ]) {
    expect(define).toThrow(words);
  }
});

test('an unknown field is reported with a suggestion', () => {
  const asking = { execute: async () => ({ type: 'ok' }), readall: async () => [] };
  const misspelt = { ...least, dta: ['/var/lib/mine'], dataModels: { set: asking } };
  const define = () => defineProduct(misspelt as unknown as ProductDefinition);
  expect(define).toThrow('"dta"; did you mean data?');
  expect(define).toThrow('dataModels.set: Unrecognized key: "readall"; did you mean readAll?');
});

test('scenario files can use it by name, with its options', () => {
  const { machines } = parseTopology({ mine: { nodes: 5 } });
  expect(machines.map(({ name }) => name)).toEqual([1, 2, 3, 4, 5].map((one) => `mine-${one}`));
  expect(() => parseTopology({ mine: { nodes: 0 } })).toThrow(UsageError);
});

test('the outage after the loss of its primary is predicted from its files', () => {
  const injection = at(0, kill({ downFor: 9_000 }), role('primary'));
  expect(predictionsOf(injection, mine())).toMatchObject([
    { system: 'mine', of: 'the primary', prediction: { minMs: 2_000, maxMs: 4_000 } },
  ]);
  const other = mkdtempSync(join(folder, 'other-'));
  writeFileSync(join(other, 'mine.conf'), 'election = 7\n');
  expect(predictionsOf(injection, mine({ overlays: [other] }))).toMatchObject([
    { prediction: { minMs: 7_000 } },
  ]);
});

test('a search uses its `survives`', () => {
  const { moves, atOnce } = promiseNamed('mine');
  expect(moves.map(({ kind }) => kind)).toEqual(['kill', 'pause']);
  expect(atOnce).toBe(1);
});

test('a search without `survives` reports that it is missing, and what it is for', () => {
  const bare = defineProduct({ ...least, name: 'unpromised' });
  const words = /definition of unpromised has no 'survives'.* assertions that must still hold/;
  expect(() => promiseNamed('unpromised')).toThrow(words);
  // A scenario has the load, and its obligations need no assertion.
  expect(promiseFor({ topology: bare(), workloads: [] }).moves).not.toEqual([]);
});

test.each([
  ['the name of an existing product', { ...least, name: 'galera' }, /'galera'/],
  ['a name that no machine can have', { ...least, name: 'My Own' }, /"My Own"/],
])('%s is rejected', (_, definition, words) => {
  expect(() => defineProduct(definition)).toThrow(words);
});

test('a name can be used once, and a module that is loaded twice defines one product', async () => {
  const [one = '', other = ''] = ['one.mjs', 'other.mjs'].map((file) => join(folder, file));
  for (const file of [one, other]) {
    writeFileSync(file, 'export const define = (by, definition) =>\n  by(definition);\n');
  }
  const defineAt = async (file: string) => {
    const { define } = await import(pathToFileURL(file).href);
    return define(defineProduct, { ...least, name: 'twice' });
  };
  await defineAt(one);
  await defineAt(`${one}`);
  await expect(defineAt(other)).rejects.toThrow(
    `found 'twice' at ${other}:2: the name is taken by the product at ${one}:2`,
  );
});

test('files are rejected for a product without config', () => {
  const bare = defineProduct({ ...least, name: 'bare' });
  expect(() => bare({ config: folder })).toThrow(/bare config: expected none/);
});

test('a node that throws, or takes too long, is unreachable', async () => {
  const node = { name: 'mine-1', address: '127.0.0.1' } as Machine;
  const polls: ProductDefinition['poll'][] = [
    async () => {
      throw new Error('refused');
    },
    (_, __, signal) =>
      new Promise((_resolve, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason));
      }),
  ];
  for (const poll of polls) {
    await using watcher = watchNode(poll)(node, [node]);
    expect(await watcher.observe()).toMatchObject({ reachable: false });
  }
});

test('a bug in the definition aborts cluster startup, but not the polling of a running cluster', async () => {
  const poll = async () => {
    throw new UsageError('its poll returned nothing', { hint: '' });
  };
  const node = { name: 'mine-1', address: '127.0.0.1' } as Machine;
  await using forming = watchNode(poll, duringStartup)(node, [node]);
  await using running = watchNode(poll)(node, [node]);
  await expect(forming.observe()).rejects.toThrow(UsageError);
  expect(await running.observe()).toMatchObject({ state: { look: 'its poll returned nothing' } });

  const redundancy = () => {
    throw new Error('it has no leader');
  };
  const [system] = defineProduct({ ...least, name: 'strict', redundancy })().systems;
  expect(system?.redundancy(new Map())).toMatchObject({
    full: false,
    detail: expect.stringContaining('it has no leader'),
  });
});

test('during cluster startup, an error from `poll` is reported with its location, because it may be a bug', async () => {
  const file = join(folder, 'poll.mjs');
  writeFileSync(
    file,
    "export const poll = async () => {\n  throw new Error('I know nothing');\n};\n",
  );
  const { poll } = await import(pathToFileURL(file).href);
  const node = { name: 'mine-1', address: '127.0.0.1' } as Machine;
  await using forming = watchNode(poll, duringStartup)(node, [node]);
  const { detail } = defaultRedundancy(new Map([['mine-1', await forming.observe()]]));
  expect(detail).toBe(`0 of 1 respond (its poll failed at ${file}:2: I know nothing)`);
});

test('a node’s error is reported even with a custom redundancy function', () => {
  const redundancy = () => ({ full: false, detail: 'no leader' });
  const [system] = defineProduct({ ...least, name: 'judged', redundancy })().systems;
  const silent = {
    reachable: false,
    role: 'none',
    members: [],
    state: { look: 'refused' },
  } as const;
  expect(system?.redundancy(new Map([['judged-1', silent]]))).toEqual({
    full: false,
    detail: 'no leader (refused)',
  });
});

const names = ['mine-1', 'mine-2', 'mine-3'];
const seen = (...roles: readonly Observation['role'][]): ReadonlyMap<string, Observation> =>
  new Map(
    roles.map((own, index) => [
      names[index] ?? '',
      { reachable: own !== 'unknown', role: own, members: names, state: {} },
    ]),
  );

test.each([
  ['one primary', seen('primary', 'replica', 'replica'), true],
  ['none', seen('replica', 'replica', 'replica'), false],
  ['two', seen('primary', 'primary', 'replica'), false],
  ['a silent node', seen('primary', 'replica', 'unknown'), false],
  ['nodes without roles', seen('none', 'none', 'none'), true],
])('redundancy with %s', (_, observations, full) => {
  expect(defaultRedundancy(observations).full).toBe(full);
});
