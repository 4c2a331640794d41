import type { History, WorkloadFacts } from './history.ts';

/**
 * Reports operations that failed because of a mistake in the product definition, not in the system.
 * Their outcome is unknown. Returns one sentence per workload, with the first mistake.
 */
export const definitionErrors = ({ header, events }: History): readonly string[] =>
  header.workloads.flatMap((workload) => mistakesIn(workload, events));

function mistakesIn({ name }: WorkloadFacts, events: History['events']): readonly string[] {
  let first: string | undefined;
  let count = 0;
  for (const { error } of events.operations(name)) {
    if (error?.code !== 'USAGE') continue;
    first ??= error.message;
    count += 1;
  }
  if (first === undefined) return [];
  const operations = count === 1 ? 'one operation' : `${count} operations`;
  return [`${first}. So the outcome of ${operations} of ${name} is unknown`];
}
