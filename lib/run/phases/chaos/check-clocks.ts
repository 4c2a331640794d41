import type { Machine } from '../../../core/cluster/machine.ts';
import type { Target } from '../../../core/model/target.ts';
import type { ScheduleAndTopology } from './check-schedule.ts';
import { possibleTargets } from './plan-faults.ts';

/** Refuses a `clock-skew` that cannot work, as soon as the programs run. Otherwise only its injection would. */
export async function checkClocks(
  { schedule, topology }: ScheduleAndTopology,
  machines: readonly Pick<Machine, 'name' | 'clock'>[],
): Promise<void> {
  for (const { fault, target } of schedule) {
    if (fault.kind !== 'clock-skew') continue;
    const names = possibleTargets(target, topology);
    const results = await Promise.allSettled(
      machines
        .filter(({ name }) => names.includes(name))
        .map(async ({ clock }) => clock?.assertSkewable?.()),
    );
    const refusals = results.filter((one) => one.status === 'rejected');
    const [first] = refusals;
    if (first && (refusals.length === results.length || takesAll(target, names)))
      throw first.reason;
  }
}

/** A role, the seed or a reference may choose a machine on which the fault works. */
const takesAll = ({ selection }: Target, possible: readonly string[]): boolean =>
  selection.select === 'all' ||
  (selection.select === 'named' && selection.names.every((name) => possible.includes(name)));
