import {
  cpSync,
  linkSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import type { Progress } from '../../lib/core/async/progress.ts';
import { HarnessError } from '../../lib/core/errors/errors.ts';
import { median } from '../../lib/core/lists.ts';
import { fixtureFolder, packageFolder } from '../../lib/core/package-folder.ts';
import { loadScenarios } from '../../lib/run/selection/suites.ts';
import { readStore } from '../../lib/run/store/run-store.ts';
import { addToTrend } from '../../lib/run/store/write-trend.ts';
import { inMs, table, targetLine } from './tables.ts';

const RUNS = 10_000;
const RUNS_A_NIGHT = 100;
const REPEATS = 3;
const TARGET_MS = 1_000;

/** A real run of the control plane, whose results are the largest of the built-in scenarios. */
const SAMPLE = fixtureFolder('released/649d2f8/run');

/** The CPU time of commands, beside one stored run and beside 10,000, in the checkout and in the built package. */
export async function startUpTimes(note: Progress): Promise<string> {
  using top = mkdtempDisposableSync(join(tmpdir(), 'blackstart-bench-'));
  // These need no kernel feature, so their dry run starts no container to test the host.
  const names = (await loadScenarios())
    .filter(({ schedule }) => schedule.every(({ fault }) => fault.kind === 'kill'))
    .map(({ name }) => name)
    .slice(0, 20);
  note('building the package, and storing runs');
  const built = buildPackage(top.path);
  const few = storeRuns(join(top.path, 'few'), { count: 1, names });
  const many = storeRuns(join(top.path, 'many'), { count: RUNS, names });
  const commands: readonly (readonly [string, readonly string[], number?])[] = [
    ['--help', ['--help']],
    ['list', ['list'], TARGET_MS],
    ['a dry run', ['run', 'galera-kill', '--dry-run'], TARGET_MS],
    [`a dry run of ${names.length} scenarios`, ['run', ...names, '--dry-run']],
    ['gate --dry-run', ['gate', '--candidate', fixtureFolder('profiles/hardened'), '--dry-run']],
    ['replay --dry-run', ['replay', NEWEST_RUN, '--dry-run']],
    ['report', ['report', 'reports/latest']],
    ['judge', ['judge', 'reports/latest/history.jsonl']],
    ['completion', ['completion', 'bash']],
    ['trend', ['trend']],
  ];
  const targets: string[] = [];
  const rows = commands.map(([what, args, atMostMs]) => {
    note(what);
    const times = [
      medianOf(() => commandMs(packageFolder, args, few.cwd)),
      medianOf(() => commandMs(packageFolder, args, many.cwd)),
      medianOf(() => commandMs(built, args, many.cwd)),
    ];
    if (atMostMs) targets.push(targetLine({ what, foundMs: Math.max(...times), atMostMs }));
    return [what, ...times.map(inMs)];
  });
  const ends = [few, many].map(({ newest }) => inMs(medianOf(() => trendUpdateMs(newest))));
  const runs = `${RUNS.toLocaleString('en')} runs`;
  return [
    table(
      [
        `CPU time, median of ${REPEATS}`,
        'checkout, 1 run',
        `checkout, ${runs}`,
        `package, ${runs}`,
      ],
      [...rows, ['the update of the trend after a run', ...ends, '']],
    ),
    ...targets,
  ].join('\n');
}

function buildPackage(top: string): string {
  const folder = join(top, 'package');
  execaSync(process.execPath, [join(packageFolder, 'bin', 'build.js'), folder], {
    stdio: 'inherit',
  });
  symlinkSync(join(packageFolder, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}

/** The start time of the run that is this many runs older than the newest. */
const startOf = (age: number): string =>
  new Date(
    Date.UTC(2027, 0, 1) -
      Math.floor(age / RUNS_A_NIGHT) * 86_400_000 -
      (age % RUNS_A_NIGHT) * 120_000,
  ).toISOString();

const idOf = (age: number): string =>
  `${startOf(age).slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-')}-aaaaaa`;

const NEWEST_RUN = idOf(0);

/** Fills the reports folder of `cwd` with copies of the sample, under the names of these scenarios. */
function storeRuns(
  cwd: string,
  { count, names }: { readonly count: number; readonly names: readonly string[] },
): { readonly cwd: string; readonly newest: string } {
  const [sample, reports] = [join(cwd, 'sample'), join(cwd, 'reports')];
  cpSync(SAMPLE, sample, { recursive: true });
  const results = JSON.parse(readFileSync(join(sample, 'results.json'), 'utf8'));
  const [newest = ''] = Array.from({ length: count }, (_, age) => {
    const [run, scenario] = [idOf(age), names[age % names.length]];
    const folder = join(reports, `${run}-${scenario}`);
    mkdirSync(folder, { recursive: true });
    for (const name of ['history.jsonl', 'scenario.yaml'])
      linkSync(join(sample, name), join(folder, name));
    const topology = { ...results.topology, name: scenario?.split('-')[0] };
    const own = { ...results, run, scenario, topology, startedAt: startOf(age) };
    writeFileSync(join(folder, 'results.json'), JSON.stringify(own));
    return folder;
  });
  symlinkSync(newest, join(reports, 'latest'));
  readStore(reports);
  return { cwd, newest };
}

/** The first time fills the compile cache, and does not count. */
const medianOf = (measure: () => number): number =>
  median(Array.from({ length: 1 + REPEATS }, measure).slice(1));

const PRINT_CPU_USAGE = `process.on('exit', () => process.getBuiltinModule('fs').writeSync(3, JSON.stringify(process.cpuUsage())))`;

function commandMs(installed: string, args: readonly string[], cwd: string): number {
  const hook = `--import=data:text/javascript,${encodeURIComponent(PRINT_CPU_USAGE)}`;
  const { exitCode, stdio } = execaSync(
    process.execPath,
    [hook, join(installed, 'bin', 'blackstart.js'), ...args],
    { cwd, reject: false, stdio: ['ignore', 'ignore', 'pipe', 'pipe'] },
  );
  // The exit codes up to 2 are verdicts.
  if (exitCode === undefined || exitCode > 2) {
    throw new HarnessError('ENDED', `blackstart ${args[0]} ended with ${exitCode}: ${stdio[2]}`, {
      hint: `Run it by hand: blackstart ${args.join(' ')}`,
    });
  }
  return cpuMs(JSON.parse(`${stdio[3]}`));
}

function trendUpdateMs(folder: string): number {
  const before = process.cpuUsage();
  addToTrend(folder, console.error);
  return cpuMs(process.cpuUsage(before));
}

const cpuMs = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1_000;
