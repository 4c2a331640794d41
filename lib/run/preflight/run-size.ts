// How much a run's load writes, predicted from the scenario. A long run must not fail after hours for lack of space.

import { existsSync, statfsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { HarnessError, UsageError } from '../../core/errors/errors.ts';
import { sum } from '../../core/lists.ts';
import { type Scenario, timingOf } from '../../model/scenario/scenario.ts';
import { loadChangeOf } from '../../model/scenario/step.ts';
import type { Workload } from '../../model/scenario/workload.ts';
import { machinesOf } from '../phases/chaos/plan-faults.ts';
import { entrySpans, phaseSpans } from '../phases/durations.ts';
import { dataModelOf } from '../phases/load/loads.ts';
import { isIdleAtFirst } from '../phases/load/planned-changes.ts';

const SHORTER_RUN = 'A lower `ratePerSecond` or a shorter run also helps.';

/** Lines of a history, in bytes. `element` is one number of a final read. */
const BYTES = { operation: 240, poll: 300, element: 9, eachSecond: 2_000 };

/**
 * The most operations of a workload, by data model. Its checker must fit in the 4 GiB of the heap. The
 * final read of a set is also one line, and a string of Node.js has at most 2^29 characters.
 */
const MOST_OPERATIONS: Readonly<Record<string, number>> = {
  set: 40_000_000,
  requests: 40_000_000,
  tcp: 40_000_000,
  queue: 10_000_000,
  cache: 10_000_000,
  bank: 5_000_000,
  register: 5_000_000,
};

/** The other checkers keep about a kilobyte for each operation. */
const MOST_OF_OTHERS = 2_000_000;

/** Beyond this, a read of the whole set would miss its deadline, and so count as downtime. */
const MOST_IN_WHOLE_READ = 100_000;

/**
 * The least number of operations that a workload sends. The rate of a closed loop is only a limit, so
 * it counts as 0.
 */
export function operationsOf(workload: Workload, scenario: Scenario): number {
  if (workload.closedLoop) return 0;
  const { steady, chaos, settle } = phaseSpans(scenario, []);
  const spans = entrySpans(scenario, []);
  const changes = scenario.schedule
    .flatMap(({ fault }, index) => {
      const change = loadChangeOf(fault);
      const atMs = spans[index]?.begin.leastMs ?? 0;
      return change?.workload === workload.name ? { ...change, atMs } : [];
    })
    .sort((one, other) => one.atMs - other.atMs);
  let [count, sinceMs, rate] = [0, -steady.leastMs, workload.ratePerSecond];
  let isRunning = !isIdleAtFirst(workload, scenario);
  const countUntil = (untilMs: number): void => {
    count += isRunning ? (rate * (untilMs - sinceMs)) / 1_000 : 0;
    sinceMs = untilMs;
  };
  for (const { atMs, action, ratePerSecond = rate } of changes) {
    countUntil(atMs);
    [rate, isRunning] = [ratePerSecond, action === undefined ? isRunning : action === 'start'];
  }
  countUntil(chaos.leastMs + settle.leastMs);
  return Math.round(count);
}

/** Rejects a load that is too long to be read or judged. */
export function checkOperations(scenario: Scenario): void {
  for (const workload of scenario.workloads) {
    const { name, system } = workload;
    const count = operationsOf(workload, scenario);
    const tooMany = (limit: number): string =>
      `workload ${name}: expected at most ${limit.toLocaleString('en')} operations, found ${count.toLocaleString('en')}`;
    const most = MOST_OPERATIONS[workload.vocabulary] ?? MOST_OF_OTHERS;
    if (count > most)
      throw new UsageError(tooMany(most), {
        hint: 'Lower `ratePerSecond`, or shorten the run.',
      });
    if (count > MOST_IN_WHOLE_READ && readsWholeSet(workload, scenario))
      throw new UsageError(
        `${tooMany(MOST_IN_WHOLE_READ)}; each read of ${system} returns the whole set, and would miss its deadline`,
        { hint: `Set \`readEvery: 0\`; the final reads still check every write. ${SHORTER_RUN}` },
      );
  }
}

function readsWholeSet(workload: Workload, { topology }: Scenario): boolean {
  if (workload.vocabulary !== 'set' || dataModelOf(workload, topology.systems).readsRanges)
    return false;
  for (let id = 0; id < MOST_IN_WHOLE_READ; id += 1)
    if (workload.operation(id).f === 'read') return true;
  return false;
}

/** The size of a run's history, without the logs of its services. */
export function historyMiBOf(scenario: Scenario): number {
  const { workloads, topology } = scenario;
  const { steady, chaos, settle } = phaseSpans(scenario, []);
  const ms = steady.leastMs + chaos.leastMs + settle.leastMs;
  const polls = sum(topology.systems, ({ name, minPollIntervalMs = 0 }) => {
    const everyMs = Math.max(minPollIntervalMs, timingOf(scenario).observeEveryMs);
    return (machinesOf(topology, name).length * ms) / everyMs;
  });
  const ofLoad = sum(workloads, (workload) => {
    const finalReads =
      workload.vocabulary === 'set' ? 2 * machinesOf(topology, workload.system).length : 0;
    return operationsOf(workload, scenario) * (BYTES.operation + finalReads * BYTES.element);
  });
  return Math.ceil((ofLoad + polls * BYTES.poll + (ms / 1_000) * BYTES.eachSecond) / 2 ** 20);
}

/** The error that refuses a run, if its history does not fit in the reports folder. That need not exist yet. */
export function lackOfSpace(scenario: Scenario, reports: string): HarnessError | undefined {
  const folder = resolve(reports);
  const [availableMiB, neededMiB] = [availableMiBAt(folder), historyMiBOf(scenario)];
  if (neededMiB <= availableMiB) return undefined;
  return new HarnessError(
    'PREFLIGHT',
    `the history of ${scenario.name} does not fit on the disk of ${folder}: ${formatMiB(availableMiB)} available, about ${formatMiB(neededMiB)} needed`,
    {
      hint: `Free space on that disk, or choose another folder with --reports. ${SHORTER_RUN}`,
      facts: { folder, availableMiB, neededMiB },
    },
  );
}

function availableMiBAt(folder: string): number {
  if (!existsSync(folder)) return availableMiBAt(dirname(folder));
  const { bavail, bsize } = statfsSync(folder);
  return Math.floor((bavail * bsize) / 2 ** 20);
}

export const formatMiB = (mib: number): string =>
  mib < 1_024 ? `${mib} MiB` : `${(mib / 1_024).toFixed(1)} GiB`;
