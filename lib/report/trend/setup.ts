import type { StoredResults, StoredRun } from './stored-run.ts';

/** The recorded inputs that determine a run's outcome, by name. */
export type Setup = ReadonlyMap<string, string>;

/** The key of the fault plan in a setup. */
const PLAN = 'plan';

/**
 * A run's inputs except its seed: the fault plan, the assertions, the command-line options and all
 * versions, including those of the configuration and of Blackstart.
 */
export function setupOf({ results }: StoredRun): Setup {
  const { assertions, replay, versions } = results;
  const limits = assertions.map(({ measure, atMost }) => `${measure} ${atMost}`);
  return new Map([
    [PLAN, planOf(results)],
    ['assertions', asSortedSet(limits)],
    ['options', replay.replace(/ --seed \d+/, '')],
    ...Object.entries(versions),
  ]);
}

/** The faults that were planned for a run. Runs with different plans measure different things. */
export function planOf({ faults, topology }: StoredResults): string {
  if (faults === undefined) return 'unknown';
  const planned = faults.map(({ faultIndex, fault, target }) => `${faultIndex} ${fault} ${target}`);
  return `${topology?.name ?? 'unknown'}\n${asSortedSet(planned)}`;
}

/** The names of the inputs that differ between two setups. */
export function differences(one: Setup, other: Setup): readonly string[] {
  const names = [...new Set([...one.keys(), ...other.keys()])];
  return names.filter((name) => one.get(name) !== other.get(name));
}

/**
 * Removes duplicates: a rolling fault is listed once per machine, and an assertion once per
 * finding.
 */
const asSortedSet = (lines: readonly string[]): string => [...new Set(lines)].toSorted().join('\n');
