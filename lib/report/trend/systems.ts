import type { StoredResults, StoredSubject } from './stored-run.ts';

/** The system that a finding is about; undefined if it is about the whole run. */
export function systemOf(results: StoredResults, subject: StoredSubject): string | undefined {
  if (subject.system !== undefined) return subject.system;
  if (subject.workload === undefined) return undefined;
  const workload = results.workloads.find(({ name }) => name === subject.workload);
  return workload?.system ?? onlySystem(results);
}

/** All systems that a run measured or put under load. */
export function systemsOf(results: StoredResults): readonly string[] {
  const loaded = results.workloads.map(({ system }) => system);
  return [...new Set([...loaded, ...namedSystems(results)])];
}

/**
 * Early releases did not record a workload's system. It can be inferred only if there is one
 * system.
 */
function onlySystem(results: StoredResults): string | undefined {
  const named = namedSystems(results);
  return named.length === 1 ? named[0] : undefined;
}

const namedSystems = ({ measurements }: StoredResults): readonly string[] => [
  ...new Set(measurements.flatMap(({ subject: { system } }) => (system ? [system] : []))),
];
