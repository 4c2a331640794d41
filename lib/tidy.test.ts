import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { products } from './clusters/built-in/index.ts';
import { LEDGER } from './clusters/built-in/ledger/topology.ts';
import { packageFolder } from './core/package-folder.ts';
import { deploymentPlatforms, platforms } from './platforms/index.ts';
import { serverKinds } from './protocols/index.ts';

/** The folders of lib, lowest first. A folder imports only from those before it. */
const layers = [
  'core',
  'history',
  'model',
  'judge',
  'faults',
  'workloads',
  'protocols',
  'platforms',
  'clusters',
  'configuration',
  'scenario',
  'report',
  'run',
  'gate',
  'tools',
  'cli',
  'vitest',
  'testing',
];

/** Folders that could import these lower ones, but must not. */
const independent: Readonly<Record<string, readonly string[]>> = {
  protocols: ['judge', 'faults', 'workloads'],
  platforms: ['faults', 'workloads', 'protocols'],
  report: [
    'faults',
    'workloads',
    'protocols',
    'platforms',
    'clusters',
    'configuration',
    'scenario',
  ],
};

/** The sub-folders of these folders are layers too. */
const subLayers: Readonly<Record<string, readonly string[]>> = {
  core: ['errors', 'text', 'async', 'schema', 'user-files', 'testing'],
  model: ['cluster', 'deployment', 'scenario', 'product', 'testing'],
  judge: ['verdict', 'checkers', 'statistics', 'measures'],
  clusters: ['project', 'init', 'config-files', 'built-in'],
  gate: ['diff', 'plan', 'verdict', 'run', 'report', 'prepare', 'mutations', 'testing'],
};

/** Packages that only these folders may import. */
const owners: Readonly<Record<string, readonly string[]>> = {
  dockerode: ['platforms'],
  testcontainers: ['platforms'],
  commander: ['cli'],
  ora: ['cli'],
  'restore-cursor': ['cli'],
  amqplib: ['protocols', 'clusters'],
  ioredis: ['protocols', 'clusters'],
  mongodb: ['protocols', 'clusters'],
  pg: ['protocols'],
  '@grpc': ['protocols'],
  etcd3: ['protocols'],
  '@aws-sdk': ['protocols', 'clusters'],
  mysql2: ['protocols', 'clusters'],
  uplot: ['report'],
};

/** These folders may import the types of a package that they do not own. */
const typesOnly = ['cli', 'gate', 'tools'];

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
const folderOf = (file = '') => file.split('/')[0] ?? '';
const isTestHelper = (file = '') => `/${file}`.includes('/testing/');

test('every file of lib is in a layer', () => {
  expect(new Set(sources.map(folderOf))).toEqual(new Set(layers));
});

test('no import points upwards', () => {
  const wrong = imports.filter(
    ({ folder, target }) => layers.indexOf(folderOf(target)) > layers.indexOf(folder),
  );
  expect(named(wrong)).toEqual([]);
});

test('protocols, platforms and reports stay independent', () => {
  const wrong = imports.filter(
    ({ file, folder, target }) =>
      independent[folder]?.includes(folderOf(target)) && !isTestHelper(file),
  );
  expect(named(wrong)).toEqual([]);
});

test('ARCHITECTURE.md lists the layers in their order', () => {
  const page = readFileSync(join(packageFolder, 'ARCHITECTURE.md'), 'utf8');
  expect([...page.matchAll(/^ {2}([a-z]+)\/ /gm)].map(([, folder]) => folder)).toEqual(layers);
});

/** The platform in whose folder a file is. `docker` has what they share, and is not one. */
const platformOf = (file = '') => /^platforms\/(?!docker\/)([^/]+)\//.exec(file)?.[1];

test('only the list of platforms imports from the folder of a platform', () => {
  const wrong = imports.filter(
    ({ file, target }) =>
      ![undefined, platformOf(file)].includes(platformOf(target)) &&
      file !== 'platforms/index.ts' &&
      // This command finds the project from which a topology for that platform is made.
      !(isIn(file, 'tools/by-hand/attach') && platformOf(target) === 'attached') &&
      !isTestHelper(file),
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
  'model/scenario/topology.ts',
  'model/cluster/attached-project.ts',
  'tools/by-hand/session-of.ts',
  'clusters/built-in/attached/topology.ts',
];

test('nothing outside the folder of a platform branches on its kind', () => {
  const outside = sources.filter(
    (file) => !platformOf(file) && file !== 'platforms/index.ts' && !isTestHelper(file),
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

test('a source file has at most 400 lines', () => {
  expect(sources.filter((file) => read(file).split('\n').length > 401)).toEqual([]);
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
  const wrong = imports.filter(({ file, target }) => isTestHelper(target) && !isTestHelper(file));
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

test('a tool imports no other tool, except that the shards divide their work', () => {
  const toolOf = (file = '') => /^tools\/([^/]+)/.exec(file)?.[1];
  const wrong = imports.filter(({ file, target }) => {
    const [from, to] = [toolOf(file), toolOf(target)];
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

const programs = globSync('{bin,lib,suites}/**/*.{ts,js}', { cwd: packageFolder })
  .filter((file) => file !== 'lib/tidy.test.ts')
  .map((file) => ({ file, text: readFileSync(join(packageFolder, file), 'utf8') }));

const programsWith = (pattern: RegExp): readonly string[] =>
  programs.flatMap(({ file, text }) => (pattern.test(text) ? file : [])).toSorted();

test('execa starts every child process, except the npm that installs it', () => {
  expect(programsWith(/['"](?:node:)?child_process['"]/)).toEqual(['bin/prepare.js']);
});

test('only the commands that start a program load execa', () => {
  const eager = imports.filter(
    ({ file, from, isType }) => from === 'execa' && !isType && !isTestHelper(file),
  );
  expect(eager.map(({ file }) => file)).toEqual(['core/run-program.ts']);
});

test('one file decides how bytes become text', () => {
  const decodes =
    /\b(?:TextDecoder|StringDecoder|isUtf8|getBOMEncoding)\b|'(?:utf-?16[lb]e|ucs-?2)'|0x(?:ef|fe)\b/;
  expect(sources.filter((file) => decodes.test(read(file)))).toEqual(['core/text/encoding.ts']);
});

test('a command that asks for colours prints them with coloured, which the console would escape otherwise', () => {
  const commands = sources.filter((file) => isIn(file, 'cli/commands'));
  const calling = (name: string) => commands.filter((file) => read(file).includes(`${name}(`));
  expect(calling('coloured')).toEqual(calling('useColour'));
});

test('the large drivers are loaded only on demand', () => {
  const eager =
    /^import (?!type )[^;]*from '(?:pg|mongodb|etcd3|dockerfile-ast|@grpc|@aws-sdk)['/]/m;
  expect(sources.filter((file) => eager.test(read(file)))).toEqual([]);
});

/** The list of all products, the code that adds to it, and topologies with several products. */
const combinesProducts = [
  'clusters/built-in/index.ts',
  'clusters/built-in/custom/',
  'clusters/built-in/control-plane/',
  'clusters/built-in/messaging/topology.ts',
];

test('a product imports no other product', () => {
  const wrong = imports.filter(({ file, target }) => {
    if (!file.startsWith('clusters/built-in/') || !target?.startsWith('clusters/built-in/'))
      return false;
    if (combinesProducts.some((one) => file.startsWith(one))) return false;
    const own = file.split('/').slice(0, 3).join('/');
    // Shared clients belong to no product. This rule applies to them as well.
    return !target.startsWith(own) && !target.startsWith('clusters/built-in/clients/');
  });
  expect(named(wrong)).toEqual([]);
});

/** Files outside lib/clusters/built-in that may name a product, with the reason. */
const namesProducts: Readonly<Record<string, string>> = {
  'cli/testing/manual-examples.ts': 'it has the files that the pages name',
  'gate/testing/literal-gate.ts': 'it is example data for tests',
};

test('outside lib/clusters/built-in, only the default system of a workload names a product', () => {
  const names = products
    .map(({ name }) => name)
    .filter((name) => name !== LEDGER && !deploymentPlatforms.some((one) => one.name === name));
  const literal = new RegExp(`^(?! *(?://|\\*|/\\*)).*'(?:${names.join('|')})'`, 'm');
  const own = /from '[^']*\/clusters\/built-in\/(?!index\.ts|attached\/|ledger\/)/;
  const wrong = sources.filter((file) => {
    if (
      /^(?:clusters\/built-in|protocols|workloads)\//.test(file) ||
      namesProducts[file] !== undefined
    )
      return false;
    return literal.test(read(file)) || own.test(read(file));
  });
  expect(wrong).toEqual([]);
});

test('projects, platforms, the gate and the tools know protocols only through their list', () => {
  const names = serverKinds.map(({ spoken }) => spoken).join('|');
  const literal = new RegExp(
    `^(?! *(?://|\\*|/\\*)).*(?:'(?:${names})'|\\b(?:${names}): ).*`,
    'gm',
  );
  const own = sources.filter((file) =>
    /^(?:clusters\/(?:project|init)|platforms|gate|tools)\//.test(file),
  );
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
    'tools/replay/bundle-run.ts',
    'tools/shards/link-runs.ts',
    'run/recording/appended-file.ts',
    'run/store/replace-file.ts',
    'run/store/report-file.ts',
  ],
  "reports, and only Blackstart's own examples": ['gate/mutations/example.ts'],
  'files that the user asks for': [
    'cli/commands/cluster/capture.ts',
    'cli/commands/run/init.ts',
    'cli/terminal/screen.ts',
    'tools/by-hand/save-scenario.ts',
    'platforms/ansible/controller/propose.ts',
    'platforms/docker/images/archive.ts',
    'run/store/announce.ts',
  ],
  'the cache, and the state of this host': [
    'configuration/apply/cache.ts',
    'core/user-files/unmasked-copies.ts',
    'clusters/project/input-record.ts',
    'clusters/project/revision.ts',
    'tools/by-hand/bring-up.ts',
    'tools/by-hand/clusters.ts',
    'gate/prepare/project-bmcs.ts',
    'platforms/ansible/project/answers.ts',
    'platforms/ansible/provisioning/cache.ts',
    'platforms/ansible/provisioning/entry.ts',
    'platforms/docker/setup/ensure-docker.ts',
    'run/recording/journal-file.ts',
  ],
  'temporary folders': [
    'tools/advice/savings.ts',
    'tools/shards/remote/remote-job.ts',
    'platforms/compose/cluster/images.ts',
    'platforms/docker/beside/container.ts',
    'platforms/docker/beside/run.ts',
    'platforms/docker/host/disk-latency.ts',
    'platforms/docker/images/build-files.ts',
    'platforms/docker/images/build.ts',
    'platforms/docker/images/runner.ts',
  ],
};

/** An import of a function that fills a file, or of all of node:fs. */
const WRITES = new RegExp(
  [
    String.raw`^import \{[^}]*\b(?:(?:write|writev|writeFile|appendFile|copyFile|cp|link)(?:Sync)?|createWriteStream|open|promises)\b[^}]*\} from 'node:fs`,
    String.raw`^import [^{;]* from 'node:fs|import\('node:fs`,
    String.raw`\bopenSync\((?![^)]*'r'\))|\b(?:replaceFile|openAppendedFile|appendLines)\(`,
  ].join('|'),
  'm',
);

test('only the masking writer puts files into the reports', () => {
  const writing = sources.filter((file) => !isTestHelper(file) && WRITES.test(read(file)));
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
