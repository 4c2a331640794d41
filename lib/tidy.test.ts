import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from './core/package-folder.ts';
import { deploymentPlatforms, platforms } from './platforms/index.ts';
import { serverKinds } from './protocols/index.ts';
import { products } from './systems/index.ts';
import { LEDGER } from './systems/ledger/topology.ts';

/**
 * The layers of lib, lowest first, each with the folders that it may import from besides `core`.
 * A file belongs to the longest path that contains it. A layer never imports a later one.
 */
const layers: Readonly<Record<string, readonly string[]>> = {
  core: [],
  'configuration/text': [],
  'scenario/faults': [],
  'scenario/workloads': [],
  'judge/checkers': [],
  'judge/statistics': [],
  'judge/measures': ['judge'],
  'run/phases': ['configuration/text'],
  platforms: [],
  'platforms/simulated': ['scenario', 'judge', 'run/phases'],
  protocols: [],
  deployment: ['scenario', 'judge', 'platforms', 'protocols'],
  systems: ['configuration/text', 'scenario', 'judge', 'protocols', 'deployment'],
  configuration: ['configuration/text', 'systems'],
  'scenario/files': ['configuration/text', 'scenario', 'judge', 'run/phases', 'systems'],
  report: ['judge'],
  run: [
    'scenario',
    'platforms',
    'deployment',
    'systems',
    'configuration',
    'run',
    'judge',
    'report',
  ],
  'report/vitest': ['run', 'judge', 'report'],
  features: [
    'scenario',
    'platforms',
    'deployment',
    'systems',
    'configuration',
    'run',
    'judge',
    'report',
  ],
  cli: [
    'scenario',
    'platforms',
    'deployment',
    'systems',
    'configuration',
    'run',
    'judge',
    'report',
    'features',
  ],
};

/** The sub-folders of these folders are layers too. Each may import only from those before it. */
const subLayers: Readonly<Record<string, readonly string[]>> = {
  core: [
    'errors',
    'text',
    'async',
    'schema',
    'user-files',
    'history',
    'cluster',
    'deployment',
    'model',
    'product',
    'verdict',
    'testing',
  ],
  'features/gate': ['diff', 'plan', 'verdict', 'run', 'report', 'prepare', 'mutations', 'testing'],
};

/** Packages that only these folders may import. */
const owners: Readonly<Record<string, readonly string[]>> = {
  dockerode: ['platforms'],
  testcontainers: ['platforms'],
  execa: ['platforms'],
  commander: ['cli'],
  ora: ['cli'],
  'restore-cursor': ['cli'],
  amqplib: ['protocols', 'systems'],
  ioredis: ['protocols', 'systems'],
  mongodb: ['protocols', 'systems'],
  pg: ['protocols'],
  '@grpc': ['protocols'],
  etcd3: ['protocols'],
  '@aws-sdk': ['protocols', 'systems'],
  mysql2: ['protocols', 'systems'],
  uplot: ['report'],
};

/** These folders may import the types of a package that they do not own. */
const typesOnly = ['cli', 'features'];

const read = (file: string) => readFileSync(join(packageFolder, 'lib', file), 'utf8');

const sources = globSync('**/*.ts', { cwd: join(packageFolder, 'lib') })
  .filter((file) => !file.endsWith('.test.ts') && file !== 'index.ts')
  .toSorted();

const imports = sources.flatMap((file) =>
  [
    ...read(file).matchAll(/(?:^(?:import|export)(\s+type)?[^'";]*?from |\bimport\()'([^']+)'/gm),
  ].map(([, type, from = '']) => ({
    file,
    from,
    folder: file.split('/')[0] ?? '',
    isType: type !== undefined,
    target: from.startsWith('.') ? join(file, '..', from) : undefined,
  })),
);

const named = (some: typeof imports) => some.map(({ file, from }) => `${file} imports ${from}`);
const isIn = (path: string, folder: string) => `${path}/`.startsWith(`${folder}/`);
const order = Object.keys(layers);
const longestFirst = order.toSorted((a, b) => b.length - a.length);
const layerOf = (file: string) => longestFirst.find((layer) => isIn(file, layer)) ?? file;

const betweenLayers = imports
  .flatMap((one) => (one.target ? { ...one, own: layerOf(one.file), to: layerOf(one.target) } : []))
  .filter(({ own, to }) => to !== own && to !== 'core');

test('every file of lib is in a layer', () => {
  expect(new Set(sources.map(layerOf))).toEqual(new Set(order));
});

test('a layer imports only from the lower layers that it may use', () => {
  const wrong = betweenLayers.filter(
    ({ own, to }) =>
      order.indexOf(to) > order.indexOf(own) || !layers[own]?.some((may) => isIn(to, may)),
  );
  expect(named(wrong)).toEqual([]);
});

test('no layer has an unused dependency', () => {
  const unused = Object.entries(layers).flatMap(([layer, folders]) =>
    folders
      .filter((folder) => !betweenLayers.some(({ own, to }) => own === layer && isIn(to, folder)))
      .map((folder) => `${layer} -> ${folder}`),
  );
  expect(unused).toEqual([]);
});

/** The platform in whose folder a file is. `docker` has what they share, and is not one. */
const platformOf = (file = '') => /^platforms\/(?!docker\/)([^/]+)\//.exec(file)?.[1];

test('only the list of platforms imports from the folder of a platform', () => {
  const wrong = imports.filter(
    ({ file, target }) =>
      ![undefined, platformOf(file)].includes(platformOf(target)) &&
      file !== 'platforms/index.ts' &&
      // This command finds the project from which a topology for that platform is made.
      !(isIn(file, 'features/by-hand/attach') && platformOf(target) === 'attached') &&
      !file.includes('/testing/'),
  );
  expect(named(wrong)).toEqual([]);
});

/** Reads a platform's name or its own plan, or has the name of a platform as a value. */
const NAMES_PLATFORM = new RegExp(
  [
    String.raw`platform(?:PlanOf\([\w.]+\))?\??(?:\.name)? [!=]== '`,
    String.raw`topology\.platform [!=]==|spec\.project|AttachedPlan`,
    `'(?:${platforms.map(({ name }) => name).join('|')})'`,
  ].join('|'),
);

/** The files that choose the platform of a topology. */
const choosesPlatform = [
  'core/model/topology.ts',
  'core/cluster/attached-project.ts',
  'features/by-hand/session-of.ts',
  'systems/attached/topology.ts',
];

test('nothing outside the folder of a platform branches on its kind', () => {
  const outside = sources.filter(
    (file) => !platformOf(file) && file !== 'platforms/index.ts' && !file.includes('/testing/'),
  );
  const naming = outside.filter((file) =>
    NAMES_PLATFORM.test(read(file).replaceAll('process.platform', '')),
  );
  expect(naming).toEqual(choosesPlatform.toSorted());
});

test.for(Object.entries(subLayers))('imports within %s flow one way', ([top, order]) => {
  const subFolder = (file = '') => new RegExp(`^${top}/([^/]+)/`).exec(file)?.[1];
  expect(new Set(sources.flatMap((file) => subFolder(file) ?? []))).toEqual(new Set(order));
  const wrong = imports.filter(({ file, target }) => {
    const [from, to] = [subFolder(file), subFolder(target)];
    return from !== undefined && to !== undefined && order.indexOf(to) > order.indexOf(from);
  });
  expect(named(wrong)).toEqual([]);
});

test('no files import each other in a cycle, not even for types', () => {
  const targets = Map.groupBy(imports, ({ file }) => file);
  const done = new Set<string>();
  const cyclesFrom = (file: string, path: readonly string[]): string[] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(' -> ')];
    if (done.has(file)) return [];
    done.add(file);
    return (targets.get(file) ?? []).flatMap(({ target }) =>
      target === undefined ? [] : cyclesFrom(target, [...path, file]),
    );
  };
  expect(sources.flatMap((file) => cyclesFrom(file, []))).toEqual([]);
});

test('no object literal is spread into another', () => {
  expect(sources.filter((file) => /\.{3}\{/.test(read(file)))).toEqual([]);
});

test('a folder has at most 25 source files', () => {
  const files = globSync('{lib,suites}/**/*.{ts,js}', { cwd: packageFolder });
  const folders = Map.groupBy(
    files.filter((file) => !file.endsWith('.test.ts')),
    (file) => dirname(file),
  );
  expect([...folders].filter(([, own]) => own.length > 25).map(([name]) => name)).toEqual([]);
});

test('only tests and other test helpers import from a testing folder', () => {
  const wrong = imports.filter(
    ({ file, target }) => target?.includes('/testing/') && !file.includes('/testing/'),
  );
  expect(named(wrong)).toEqual([]);
});

test('a path in a comment names a file that exists', () => {
  const all = globSync('{bin,examples,fixtures,lib,suites}/**/*.ts', { cwd: packageFolder });
  const tails = new Set(
    all.flatMap((file) => file.split('/').map((_, from, parts) => parts.slice(from).join('/'))),
  );
  const missing = sources.flatMap((file) =>
    (read(file).match(/^ *(?:\/\/|\/?\*).*/gm) ?? [])
      .flatMap((comment) => comment.match(/(?<![\w./*<>}-])[\w.][\w./-]*\w\.ts\b/g) ?? [])
      .filter((path) => !tails.has(path))
      .filter((path) => !existsSync(join(packageFolder, 'lib', dirname(file), path)))
      .map((path) => `${file}: ${path}`),
  );
  expect(missing).toEqual([]);
});

test('a feature imports no other feature, except that the shards divide their work', () => {
  const featureOf = (file = '') => /^features\/([^/]+)/.exec(file)?.[1];
  const wrong = imports.filter(({ file, target }) => {
    const [from, to] = [featureOf(file), featureOf(target)];
    return from !== undefined && to !== undefined && from !== to && from !== 'shards';
  });
  expect(named(wrong)).toEqual([]);
});

test('a package is imported only by its owner', () => {
  const wrong = imports.filter(({ folder, from, isType }) => {
    const owner = owners[from.split('/')[0] ?? ''];
    return (
      owner !== undefined && !owner.includes(folder) && !(isType && typesOnly.includes(folder))
    );
  });
  expect(named(wrong)).toEqual([]);
});

test('the large drivers are loaded only on demand', () => {
  const eager =
    /^import (?!type )[^;]*from '(?:pg|mongodb|etcd3|dockerfile-ast|@grpc|@aws-sdk)['/]/m;
  expect(sources.filter((file) => eager.test(read(file)))).toEqual([]);
});

/** The list of all products, the code that adds to it, and topologies with several products. */
const combinesProducts = [
  'systems/index.ts',
  'systems/custom/',
  'systems/control-plane/',
  'systems/messaging/topology.ts',
];

test('a product imports no other product', () => {
  const wrong = imports.filter(({ file, target }) => {
    if (!file.startsWith('systems/') || !target?.startsWith('systems/')) return false;
    if (combinesProducts.some((one) => file.startsWith(one))) return false;
    const own = file.split('/').slice(0, 2).join('/');
    // Shared clients belong to no product. This rule applies to them as well.
    return !target.startsWith(own) && !target.startsWith('systems/clients/');
  });
  expect(named(wrong)).toEqual([]);
});

/** Files outside lib/systems that may name a product, with the reason. */
const namesProducts: Readonly<Record<string, string>> = {
  'cli/testing/manual-examples.ts': 'it has the files that the pages name',
  'features/gate/testing/literal-gate.ts': 'it is example data for tests',
};

test('outside lib/systems, only the default system of a workload names a product', () => {
  const names = products
    .map(({ name }) => name)
    .filter((name) => name !== LEDGER && !deploymentPlatforms.some((one) => one.name === name));
  const literal = new RegExp(`^(?! *(?://|\\*|/\\*)).*'(?:${names.join('|')})'`, 'm');
  const own = /from '[^']*\/systems\/(?!index\.ts|attached\/|ledger\/)/;
  const wrong = sources.filter((file) => {
    if (
      /^(?:systems|protocols|scenario\/workloads)\//.test(file) ||
      namesProducts[file] !== undefined
    )
      return false;
    return literal.test(read(file)) || own.test(read(file));
  });
  expect(wrong).toEqual([]);
});

test('deployments, platforms and features know protocols only through their list', () => {
  const names = serverKinds.map(({ spoken }) => spoken).join('|');
  const literal = new RegExp(
    `^(?! *(?://|\\*|/\\*)).*(?:'(?:${names})'|\\b(?:${names}): ).*`,
    'gm',
  );
  const own = sources.filter((file) => /^(?:deployment|platforms|features)\//.test(file));
  const fromFolder = imports.filter(
    ({ file, target = '' }) => own.includes(file) && /^protocols\/.+\//.test(target),
  );
  const naming = own
    .filter((file) => namesProducts[file] === undefined)
    // Beside `https`, `http` is the scheme of a URL.
    .filter((file) =>
      read(file)
        .match(literal)
        ?.some((line) => !line.includes("'https'")),
    );
  expect([...named(fromFolder), ...naming]).toEqual([]);
});

test('suites import only the public entry point of lib', () => {
  const files = globSync('suites/*/*.ts', {
    cwd: packageFolder,
    exclude: ['suites/{advice,bench,runner,support}/**'],
  });
  const wrong = files.flatMap((file) =>
    [...readFileSync(join(packageFolder, file), 'utf8').matchAll(/from '(\.[^']+)'/g)]
      .map(([, from = '']) => join(file, '..', from))
      .filter((target) => target.startsWith('lib/') && target !== 'lib/index.ts')
      .map((target) => `${file} imports ${target}`),
  );
  expect(files.length).toBeGreaterThan(50);
  expect(wrong).toEqual([]);
});

/** Files that write by themselves, by where they write. All others use run/store/report-file.ts, which masks secrets. */
const writers: Readonly<Record<string, readonly string[]>> = {
  'reports and bundles, and only what is masked': [
    'features/replay/tar-file.ts',
    'features/shards/link-runs.ts',
    'run/recording/appended-file.ts',
    'run/store/replace-file.ts',
    'run/store/report-file.ts',
  ],
  "reports, and only Blackstart's own examples": ['features/gate/mutations/example.ts'],
  'files that the user asks for': [
    'cli/commands/cluster/capture.ts',
    'cli/commands/run/init.ts',
    'cli/terminal/screen.ts',
    'features/by-hand/save-scenario.ts',
    'platforms/ansible/controller/propose.ts',
    'platforms/docker/images/archive.ts',
    'run/store/announce.ts',
  ],
  'the cache, and the state of this host': [
    'configuration/apply/cache.ts',
    'core/user-files/unmasked-copies.ts',
    'deployment/input-record.ts',
    'deployment/revision.ts',
    'features/by-hand/bring-up.ts',
    'features/by-hand/clusters.ts',
    'features/gate/prepare/project-bmcs.ts',
    'platforms/ansible/project/answers.ts',
    'platforms/ansible/provisioning/cache.ts',
    'platforms/ansible/provisioning/entry.ts',
    'platforms/docker/setup/install-docker.ts',
    'run/recording/journal-file.ts',
  ],
  'temporary folders': [
    'features/advice/savings.ts',
    'features/shards/remote/remote-job.ts',
    'platforms/compose/cluster/images.ts',
    'platforms/docker/beside/container.ts',
    'platforms/docker/beside/copy.ts',
    'platforms/docker/host/disk-latency.ts',
    'platforms/docker/images/build-files.ts',
    'platforms/docker/images/build.ts',
    'platforms/docker/images/package-copy.ts',
    'platforms/docker/images/runner.ts',
  ],
};

/** An import of a function that fills a file, or of all of node:fs. */
const WRITES = new RegExp(
  [
    String.raw`^import \{[^}]*\b(?:(?:write|writev|writeFile|appendFile|copyFile|cp|link)(?:Sync)?|createWriteStream|open|promises)\b[^}]*\} from 'node:fs`,
    String.raw`^import [^{;]* from 'node:fs|import\('node:fs`,
    String.raw`\bopenSync\((?![^)]*'r'\))|\b(?:replaceFile|openAppendedFile)\(`,
  ].join('|'),
  'm',
);

test('only the masking writer puts files into the reports', () => {
  const writing = sources.filter((file) => !file.includes('/testing/') && WRITES.test(read(file)));
  expect(writing).toEqual(Object.values(writers).flat().toSorted());
});

test('time and randomness have one source each', () => {
  const wrong = sources.filter(
    (file) =>
      !['core/async/clock.ts', 'core/async/random.ts'].includes(file) &&
      /\bMath\.random\(|\bDate\.now\(|process\.hrtime/.test(read(file)),
  );
  expect(wrong).toEqual([]);
});
