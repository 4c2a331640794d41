import type { History } from '../../../history/events.ts';
import { memoizePerHistory } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';

/**
 * Memoizes a function per history and workload, because most measures need the same derived data.
 */
export function memoizePerWorkload<Made>(
  make: (history: History, workload: WorkloadFacts) => Made,
): (history: History, workload: WorkloadFacts) => Made {
  const madeFor = memoizePerHistory(() => new Map<string, Made>());
  return (history, workload) =>
    madeFor(history).getOrInsertComputed(workload.name, () => make(history, workload));
}
