// A run that has passed can stand for the baseline's first run in a later gate. It can only support
// a pass: if the candidate looks worse, both versions get new clusters.

import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { cpus } from 'node:os';
import { basename, isAbsolute, join } from 'node:path';
import { monotonicClock } from '../../core/async/clock.ts';
import { storingResult, writing } from '../../core/errors/write-errors.ts';
import { originOf } from '../../core/schema/recipe.ts';
import { digest } from '../../core/text/digest.ts';
import { restoreInfinity, storeInfinity, tryParseJson } from '../../core/text/json.ts';
import { maskValue } from '../../core/text/mask-file.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Header } from '../../history/format/header.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { deploymentOf } from '../../platforms/index.ts';
import { type PreparedRun, prepareRun } from '../../run/prepare-run.ts';
import { versionsOf } from '../../run/record-run.ts';
import { writeResultFile } from '../../run/store/report-file.ts';
import { headerOf } from '../../scenario/header.ts';
import type { GatePlan } from '../plan/plan.ts';
import type { GateRun } from '../verdict/gate-run.ts';
import { aboutFault } from '../verdict/outcome.ts';
import { type GateRunOptions, type RunSources, reportsOf } from './container-runner.ts';
import { gateRunOf } from './from-report.ts';

/** A digest of each thing that the results of a run depend on, by its name in messages. */
type SetUp = Readonly<Record<string, string>>;

interface BaselineStore {
  /** Whether it has any run of this scenario, which is cheaper to know than a set-up. */
  has(scenario: string): boolean;
  /** The run as the baseline of the first pair, or the reason why there is none. */
  read(scenario: string, setUp: SetUp): GateRun | string;
  /** Keeps a run if it has passed, with a precise sample of each of that many faults. */
  write(run: GateRun, setUp: SetUp, faults: number): void;
}

interface Stored {
  readonly storedAt: number;
  readonly setUp: SetUp;
  /** The run. `trial` is its key in the file. */
  readonly trial: GateRun;
}

const WEEK_MS = 7 * 24 * 3_600_000;

/** The store in a folder of reports. It is a cache, so a damaged entry is ignored. */
export function baselineStore(reports: string): BaselineStore {
  const folder = join(reports, 'baselines');
  const pathsOf = (scenario: string): readonly string[] =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => name.startsWith(`${digest(scenario)}-`) && name.endsWith('.json'))
      .map((name) => join(folder, name));
  return {
    has: (scenario) => pathsOf(scenario).length > 0,
    read: (scenario, setUp) => {
      const all = pathsOf(scenario).flatMap((path) => recentIn(path) ?? []);
      const [nearest] = all
        .map(({ trial: run, setUp: old }) => ({ run, differing: differingParts(old, setUp) }))
        .toSorted((one, other) => one.differing.length - other.differing.length);
      if (nearest === undefined) return 'no run of the last week is stored';
      const { run, differing } = nearest;
      return differing.length === 0 ? run : `the stored run differs in ${shortList(differing)}`;
    },
    write: (run, setUp, faults) => {
      const first = asFirstRun(run);
      const isPrecise = [first, ...first.samples].every(({ heldUp }) => heldUp === undefined);
      if (run.verdict !== 'pass' || !isPrecise || first.samples.length !== faults) return;
      for (const path of pathsOf(run.scenario))
        if (recentIn(path) === undefined)
          storingResult(() => writing(path, () => rmSync(path, { force: true })));
      const entry: Stored = { storedAt: monotonicClock.wallTime(), setUp, trial: first };
      const stored = maskValue(JSON.parse(JSON.stringify(entry, storeInfinity)));
      writeResultFile(
        join(folder, `${digest(run.scenario)}-${digest(setUp)}.json`),
        `${JSON.stringify({ digest: digest(stored), stored })}\n`,
      );
    },
  };
}

function recentIn(path: string): Stored | undefined {
  const file = Object(existsSync(path) && tryParseJson(readFileSync(path, 'utf8')));
  if (file.stored === undefined || file.digest !== digest(file.stored)) return undefined;
  const stored: Stored = JSON.parse(JSON.stringify(file.stored), restoreInfinity);
  return monotonicClock.wallTime() - stored.storedAt <= WEEK_MS ? stored : undefined;
}

const differingParts = (one: SetUp, other: SetUp): readonly string[] =>
  Object.keys({ ...one, ...other }).filter((name) => one[name] !== other[name]);

/**
 * A run as the baseline of the first pair. Its folder is dropped, because it may be gone or on
 * another host.
 */
const asFirstRun = (run: GateRun): GateRun => ({
  ...run,
  arm: 'baseline',
  pair: 0,
  folder: undefined,
  samples: run.samples
    .filter(({ isFirst }) => isFirst)
    .map((sample) => ({ ...sample, arm: 'baseline', pair: 0, run: 0, isReused: true })),
});

/**
 * The set-up of a run, from the `versions` of its header. Those have the contents of all files.
 * Their folders are left out, because each gate has its own.
 */
export function setUpOf(
  { wanted, scenario }: Pick<PreparedRun, 'wanted' | 'scenario'>,
  versions: Header['versions'],
): SetUp {
  const { configuration: _withFolders, ...parts } = versions;
  const { title: _, replay: __, topology, ...test } = headerOf(scenario, NO_RUN);
  const settings = Object.entries(topology.settings).filter(
    ([name]) => !name.startsWith('config of '),
  );
  // Only the topology as it was requested still knows its options.
  const options = deploymentOf(wanted.topology) && originOf(wanted.topology);
  const withoutFolders = JSON.stringify(options ?? settings, (_, value) =>
    typeof value === 'string' && isAbsolute(value) ? basename(value) : value,
  );
  const all = {
    ...parts,
    CPU: cpus()[0]?.model,
    scenario: [test, scenario.timing, JSON.parse(withoutFolders)],
  };
  return Object.fromEntries(Object.entries(all).map(([name, value]) => [name, digest([value])]));
}

const NO_RUN = { run: '', seed: 0, startedAt: 0, versions: {} };

/** The stored runs that a gate can use, and one sentence for each reason why it cannot. */
export async function storedBaselines(
  { sampling }: GatePlan,
  sources: RunSources,
  { confirm, signal }: GateRunOptions,
): Promise<{ readonly runs: readonly GateRun[]; readonly notes: readonly string[] }> {
  const store = baselineStore(reportsOf(sources));
  const lookUp = async (name: string): Promise<GateRun | string> => {
    if (!store.has(name)) return 'no run is stored';
    const { scenario, ...options } = sources.armOf({ scenario: name, arm: 'baseline' });
    const prepared = await prepareRun(scenario, { ...options, confirm, signal });
    return store.read(name, setUpOf(prepared, versionsOf(prepared)));
  };
  const runs: GateRun[] = [];
  const reasons = new Map<string, readonly string[]>();
  for (const { name, faults, parts = [] } of sampling) {
    if (faults.length === 0 || !faults.every(({ isScreened }) => isScreened)) continue;
    const own = await lookUp(name);
    const ofParts: (GateRun | string)[] = [];
    // A nightly run has stored each scenario by itself.
    if (typeof own === 'string') for (const part of parts) ofParts.push(await lookUp(part));
    const whyNot = store.has(name) ? undefined : ofParts.find((one) => typeof one === 'string');
    const found = joinedRuns(name, ofParts) ?? whyNot ?? own;
    if (typeof found === 'string') reasons.set(found, [...(reasons.get(found) ?? []), name]);
    else runs.push(found);
  }
  const notes = [...reasons].map(
    ([why, names]) => `measuring the baseline of ${shortList(names)}, because ${why}`,
  );
  return { runs, notes };
}

/** The runs of a scenario's parts as one. Undefined unless each part has one. */
export function joinedRuns(
  scenario: string,
  parts: readonly (GateRun | string)[],
): GateRun | undefined {
  const runs = parts.filter((one) => typeof one !== 'string');
  const [first] = runs;
  if (first === undefined || runs.length < parts.length) return undefined;
  const samples = runs
    .flatMap((run) => run.samples.toSorted((one, other) => one.fault - other.fault))
    .map((sample, fault) => ({ ...sample, ...aboutFault(sample, fault), scenario, fault }));
  return { ...first, scenario, samples };
}

/** Stores a run of a user's deployment for later gates, which run the same scenarios. */
export function storeAsBaseline(scenario: Scenario, report: Report, reports: string): void {
  if (deploymentOf(scenario.topology) === undefined || report.verdict.kind !== 'pass') return;
  const { seed, versions } = report.history.header;
  const run = gateRunOf(report, { scenario: scenario.name, arm: 'baseline', pair: 0, seed });
  baselineStore(reports).write(
    run,
    setUpOf({ wanted: scenario, scenario }, versions),
    scenario.schedule.length,
  );
}
