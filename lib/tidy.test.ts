import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from './core/package-folder.ts';
import { products } from './systems/index.ts';
import { LEDGER } from './systems/ledger/topology.ts';

/** Which folders of lib a folder may import from, beside itself; from the ground up. */
const arrows: Readonly<Record<string, readonly string[]>> = {
  core: [],
  checkers: ['core'],
  statistics: ['core'],
  run: ['core'],
  engine: ['core'],
  faults: ['core'],
  workloads: ['core'],
  live: ['core'],
  measures: ['core', 'checkers', 'statistics'],
  systems: ['core', 'faults', 'workloads', 'measures'],
  predictions: ['core', 'systems'],
  configuration: ['core', 'systems'],
  memory: ['core', 'run', 'faults', 'workloads', 'measures'],
  scenarios: ['core', 'run', 'faults', 'workloads', 'measures', 'systems'],
  reporters: ['core', 'statistics', 'measures'],
  harness: [
    ...['core', 'run', 'engine', 'faults', 'measures', 'systems', 'predictions', 'configuration'],
    ...['scenarios', 'reporters'],
  ],
  vitest: ['core', 'measures', 'reporters', 'harness'],
  'by-hand': [
    ...['core', 'run', 'engine', 'faults', 'workloads', 'live', 'measures', 'systems'],
    ...['scenarios', 'harness'],
  ],
  replay: ['core', 'run', 'measures', 'configuration', 'scenarios', 'reporters', 'harness'],
  search: ['core', 'run', 'faults', 'workloads', 'measures', 'systems', 'reporters', 'harness'],
  gate: [
    ...['core', 'statistics', 'run', 'faults', 'measures', 'systems', 'predictions'],
    ...['configuration', 'scenarios', 'reporters', 'harness'],
  ],
  advice: ['core', 'systems', 'predictions', 'scenarios', 'reporters'],
  sweep: ['core', 'statistics', 'predictions', 'reporters', 'harness'],
  mcp: ['core'],
  cli: [
    ...['core', 'run', 'engine', 'faults', 'workloads', 'live', 'measures', 'systems'],
    ...['scenarios', 'reporters', 'harness', 'by-hand', 'replay', 'search', 'gate'],
    ...['configuration', 'advice', 'sweep', 'mcp'],
  ],
  bench: [
    ...['core', 'checkers', 'run', 'engine', 'faults', 'live', 'measures', 'systems', 'memory'],
    ...['scenarios', 'reporters', 'harness', 'by-hand'],
  ],
};

/** What a command does beyond a run, each with its reports: nothing but the command line knows them. */
const features = ['gate', 'search', 'replay', 'advice', 'sweep', 'mcp'];

/** Packages that only one folder may know. */
const owners: Readonly<Record<string, string>> = {
  dockerode: 'engine',
  testcontainers: 'engine',
  execa: 'engine',
  commander: 'cli',
  ora: 'cli',
  'restore-cursor': 'cli',
  amqplib: 'systems',
  ioredis: 'systems',
  mysql2: 'systems',
  uplot: 'reporters',
  'playwright-core': 'bench',
  'tar-stream': 'replay',
};

/** The engine's types, which a folder may name without doing the engine's work. */
const typesOnly = ['cli', 'by-hand'];

interface Import {
  readonly file: string;
  readonly folder: string;
  readonly from: string;
  readonly isType: boolean;
}

const sources = readdirSync(join(packageFolder, 'lib'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts') && file !== 'index.ts')
  .toSorted();

const imports = sources.flatMap((file): Import[] => {
  const text = readFileSync(join(packageFolder, 'lib', file), 'utf8');
  const [folder = ''] = file.split('/');
  return [...text.matchAll(/^(?:import|export)(\s+type)?[^'";]*?from '([^']+)'/gm)].map(
    ([, type, from = '']) => ({ file, folder, from, isType: type !== undefined }),
  );
});

/** The folder of lib that a relative import leads to. */
function targetOf({ file, from }: Import): string | undefined {
  if (!from.startsWith('.')) return undefined;
  return join(file, '..', from).split('/')[0];
}

test('every folder of lib is on the map', () => {
  const folders = new Set(sources.map((file) => file.split('/')[0] ?? ''));
  expect([...folders].toSorted()).toEqual(Object.keys(arrows).toSorted());
});

test('imports follow the arrows', () => {
  const against = imports.filter((one) => {
    const target = targetOf(one);
    return target !== undefined && target !== one.folder && !arrows[one.folder]?.includes(target);
  });
  expect(against.map(({ file, from }) => `${file} imports ${from}`)).toEqual([]);
});

test('the map has no circle, and no arrow that nobody needs', () => {
  const folders = Object.keys(arrows);
  const used = new Set(imports.map((one) => `${one.folder} ${targetOf(one)}`));
  const wrong = Object.entries(arrows).flatMap(([folder, may]) =>
    may
      .filter(
        (to) => folders.indexOf(to) >= folders.indexOf(folder) || !used.has(`${folder} ${to}`),
      )
      .map((to) => `${folder} -> ${to}`),
  );
  expect(wrong).toEqual([]);
});

test('only the command line knows a feature', () => {
  const readers = Object.entries(arrows).filter(([, may]) =>
    features.some((one) => may.includes(one)),
  );
  expect(readers.map(([folder]) => folder)).toEqual(['cli']);
});

test('a package is known to its owner alone', () => {
  const against = imports.filter(({ folder, from, isType }) => {
    const owner = owners[from.split('/')[0] ?? ''];
    const namesType = isType && typesOnly.includes(folder);
    return owner !== undefined && owner !== folder && !namesType;
  });
  expect(against.map(({ file, from }) => `${file} imports ${from}`)).toEqual([]);
});

/** The list of all, what adds to it, and several products in one topology. */
const ofMany = [
  ...['systems/index.ts', 'systems/own/', 'systems/control-plane/'],
  'systems/messaging/topology.ts',
];

test('a product knows no other product', () => {
  const against = imports.filter(({ file, from, folder }) => {
    if (folder !== 'systems' || !from.startsWith('.')) return false;
    if (ofMany.some((one) => file.startsWith(one))) return false;
    const own = file.split('/').slice(0, 2).join('/');
    const target = join(file, '..', from);
    // Two products may run one server: its client is neither's, and is held to this rule itself.
    const isShared = target.startsWith('systems/clients/');
    return target.startsWith('systems/') && !target.startsWith(own) && !isShared;
  });
  expect(against.map(({ file, from }) => `${file} imports ${from}`)).toEqual([]);
});

/** Files that say a product's name all the same, and why. */
const namesProducts: Readonly<Record<string, string>> = {
  'gate/mutations/fingerprint.ts': 'results are known by its digests, so that it never changes',
  'gate/testing/literal-gate.ts': 'what a page is written for, as an example',
};

test('outside lib/systems nothing names a product, but the one that a workload asks by default', () => {
  const names = products.map(({ name }) => name).filter((name) => name !== LEDGER);
  const literal = new RegExp(`^(?! *(?://|\\*|/\\*)).*'(?:${names.join('|')})'`, 'm');
  const own = /from '[^']*\/systems\/(?!index\.ts|attached\/|ledger\/)/;
  const against = sources.filter((file) => {
    if (/^(?:systems|workloads)\//.test(file) || namesProducts[file] !== undefined) return false;
    const text = readFileSync(join(packageFolder, 'lib', file), 'utf8');
    return literal.test(text) || own.test(text);
  });
  expect(against).toEqual([]);
});

test('suites import the public door alone', () => {
  const folder = join(packageFolder, 'suites');
  const files = readdirSync(folder).filter((name) => name.endsWith('.ts'));
  const foreign = files.flatMap((name) =>
    [...readFileSync(join(folder, name), 'utf8').matchAll(/from '(\.[^']+)'/g)]
      .map(([, from = '']) => from)
      .filter((from) => from.startsWith('../') && !/^\.\.\/(lib\/index\.ts$|examples\/)/.test(from))
      .map((from) => `${name} imports ${from}`),
  );
  expect(foreign).toEqual([]);
});

test('only core/async/clock.ts and core/async/random.ts ask for time and chance', () => {
  const against = sources.filter((file) => {
    if (['core/async/clock.ts', 'core/async/random.ts'].includes(file)) return false;
    const text = readFileSync(join(packageFolder, 'lib', file), 'utf8');
    return /\bMath\.random\(|\bDate\.now\(|process\.hrtime/.test(text);
  });
  expect(against).toEqual([]);
});
