import { topologies } from '../../clusters/built-in/index.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { Path } from '../../core/schema/path.ts';
import type { Recipe } from '../../core/schema/recipe.ts';
import { faultsAndSteps } from '../../faults/index.ts';
import { ProjectRejectedError } from '../../model/deployment/project.ts';
import { chaos } from '../../model/scenario/chaos.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import type { Workload } from '../../model/scenario/workload.ts';
import { workloads } from '../../workloads/index.ts';
import {
  assertionProblems,
  duplicateNames,
  eventProblems,
  type Known,
  refusedSettings,
  targetProblems,
  unsupportedWorkload,
  workloadProblems,
} from './problems/cross-checks.ts';
import type { Problem } from './problems/problem.ts';
import { assertionOf } from './syntax/assertion.ts';
import {
  AFTER_PREVIOUS,
  type ScenarioDocument,
  type ScheduleEntry,
  type SetupEntry,
} from './syntax/document.ts';
import { chosen, type Named } from './syntax/named.ts';
import { injectionOfEntry } from './syntax/schedule-entry.ts';
import { targetOf } from './syntax/target.ts';
import { waiverOf } from './syntax/waiver.ts';

export type Report = (...problems: readonly Problem[]) => void;

/** The parts of a document that must be consistent. A part that failed its schema is undefined. */
export interface Parts {
  readonly topology: Named | undefined;
  readonly workloads: readonly (Named | undefined)[];
  readonly setup?: readonly (SetupEntry | undefined)[] | undefined;
  readonly schedule: readonly (ScheduleEntry | undefined)[];
  readonly expect: readonly (ScenarioDocument['expect'][number] | undefined)[];
}

/**
 * Builds the scenario of a document, or returns its problems. The document has already passed its
 * schema, so only inconsistencies between its parts remain.
 */
export function scenarioOf(document: ScenarioDocument): Scenario | readonly Problem[] {
  const problems: Problem[] = [];
  const { topology, load, setup, schedule, expect } = buildParts(
    document,
    document.topology,
    (...found) => problems.push(...found),
  );
  const waivers = (document.waivers ?? []).flatMap((entry, index) => {
    const waiver = waiverOf(entry);
    if (typeof waiver !== 'string') return waiver;
    problems.push({ path: ['waivers', index, 'atMost'], message: waiver });
    return [];
  });
  if (topology === undefined || problems.length > 0) return problems;
  const { name, title, mayStayUnhealthy, timing } = document;
  return chaos(name, {
    title,
    topology,
    workloads: load.filter(isThere),
    ...(setup.length > 0 && {
      setup: setup.filter(isThere).map(({ fault, target }) => ({ step: fault, target })),
    }),
    schedule: schedule.filter(isThere),
    expect: expect.filter(isThere),
    ...(waivers.length > 0 && { waivers }),
    ...(mayStayUnhealthy && { mayStayUnhealthy }),
    ...(timing === undefined ? {} : { timing: withoutUndefined(timing) }),
  });
}

/**
 * Builds the parts and reports inconsistencies. `topologyEntry` is the topology, even if its settings are
 * invalid.
 */
export function buildParts(parts: Parts, topologyEntry: Named | undefined, report: Report) {
  const topology =
    parts.topology === undefined
      ? undefined
      : make(parts.topology, topologies, ['topology'], report);
  const systems = (topology ?? defaultTopology(topologyEntry))?.systems;
  const load = loadOf(parts, { topology, systems }, report);
  const schedule = parts.schedule.map((entry, index) =>
    entry === undefined ? undefined : faultAt(entry, ['schedule', index], topology, report),
  );
  const setup = (parts.setup ?? []).map(
    (entry, index) =>
      entry && faultAt({ ...entry, at: AFTER_PREVIOUS }, ['setup', index], topology, report),
  );
  const known: Known = {
    faultCount: schedule.length,
    workloads: load.every(isThere) ? load.map(({ name }) => name) : undefined,
    systems: systems?.map(({ name }) => name),
  };
  const expect = parts.expect.map((entry, index) => {
    if (entry === undefined) return undefined;
    const assertion = assertionOf(entry);
    const path = ['expect', index];
    if (typeof assertion === 'string') report({ path: [...path, 'atMost'], message: assertion });
    else report(...assertionProblems(assertion, known, path));
    return typeof assertion === 'string' ? undefined : assertion;
  });
  return { topology, load, setup, schedule, expect };
}

/** The topology with default settings. Its systems do not depend on its settings. */
function defaultTopology(named: Named | undefined): Topology | undefined {
  const [word, ...others] = typeof named === 'object' ? Object.keys(named) : [named];
  if (others.length > 0) return undefined;
  const recipe = topologies.find((one) => one.word === word);
  // A topology with required settings has no defaults.
  if (recipe?.options.safeParse({}).success !== true) return undefined;
  return make(recipe.word, [recipe], [], () => undefined);
}

interface Served {
  readonly topology: Topology | undefined;
  /** Known even if the topology could not be built. */
  readonly systems: Topology['systems'] | undefined;
}

function loadOf(
  { workloads: named }: Parts,
  { topology, systems }: Served,
  report: Report,
): readonly (Workload | undefined)[] {
  const load = named.map((one, index) => {
    const path = ['workloads', index];
    const workload = one === undefined ? undefined : make(one, workloads, path, report);
    if (workload === undefined) return undefined;
    if (topology !== undefined) report(...workloadProblems(workload, topology, path));
    else if (systems !== undefined) report(...unsupportedWorkload(workload, { systems }, path));
    return workload;
  });
  report(...duplicateNames(load));
  return load;
}

/** Builds one fault or step, and reports its problems. */
export function faultAt(
  entry: ScheduleEntry,
  path: Path,
  topology: Topology | undefined,
  report: Report,
): Injection | undefined {
  const target = targetOf(entry.target ?? 'all');
  const key = entry.step === undefined ? 'fault' : 'step';
  const specs = faultsAndSteps.map(({ recipe }) => recipe);
  const spec = make(entry[key] ?? '', specs, [...path, key], report);
  if (topology !== undefined)
    report(...targetProblems({ target, fault: spec }, topology, [...path, 'target']));
  if (spec === undefined) return undefined;
  report(...refusedSettings(spec, [...path, key]));
  const injection = injectionOfEntry(entry, spec, target);
  if (topology !== undefined) report(...eventProblems(injection, topology, path));
  return injection;
}

const isThere = <T>(value: T | undefined): value is T => value !== undefined;

const withoutUndefined = <T extends object>(
  values: T,
): { [K in keyof T]: Exclude<T[K], undefined> } =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]: Exclude<T[K], undefined>;
  };

/**
 * Runs a recipe. If it refuses its input, the problem is reported at the setting that it mentions.
 */
export function make<Made extends object>(
  named: Named,
  recipes: readonly Recipe<Made>[],
  path: Path,
  report: Report,
): Made | undefined {
  const { recipe, given } = chosen(named, recipes);
  try {
    return recipe.make(given);
  } catch (error) {
    if (!isAboutInput(error)) throw error;
    const message = messageOf(error);
    const setting = Object.keys(given).find((key) => new RegExp(`\\b${key}\\b`).test(message));
    const inner = typeof named === 'string' ? [] : [recipe.word];
    report({
      path: [...path, ...inner, ...(setting === undefined ? [] : [setting])],
      message: withHint(error),
      ...(error instanceof ProjectRejectedError && { isProjectRejected: true }),
    });
    return undefined;
  }
}

/** Whether an error is wrong usage, or a missing file or folder. */
const isAboutInput = (error: unknown): boolean =>
  error instanceof UsageError ||
  error instanceof RangeError ||
  (error instanceof Error && 'code' in error && error.code === 'ENOENT');

const withHint = (error: unknown): string =>
  error instanceof UsageError ? `${error.message} (${error.hint})` : messageOf(error);
