import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  afterPrevious,
  afterRecovery,
  chaos,
  eventNode,
  exec,
  kill,
  ledger,
  machine,
  nothingLost,
  partition,
  pause,
  powerCycle,
  set,
} from '../../lib/index.ts';
import { runScenario } from '../../lib/run/run-scenario.ts';
import { targetLine, timingTable } from './tables.ts';
import { timingOf } from './timing.ts';

const REPEATS = 7;
const FAULTS = [
  kill({ downFor: 300 }),
  pause({ lasts: 300 }),
  partition({ lasts: 300 }),
  powerCycle({ offFor: 300 }),
];

/** The service logs the line a second after the step has ended. */
const logLater = exec({ command: "setsid sh -c 'sleep 1; echo the mark' > /proc/1/fd/1 2>&1 &" });

/** The time from a log line to the effect of the fault that has waited for it. */
export async function eventDelays(note: (what: string) => void): Promise<string> {
  await using reports = await mkdtempDisposable(join(tmpdir(), 'blackstart-bench-'));
  const rows = [];
  for (const fault of FAULTS) {
    note(fault.kind);
    const scenario = chaos(`event-${fault.kind}`, {
      title: 'A fault follows a log line',
      topology: ledger({ flush: 'before', machines: 3 }),
      workloads: [set({ on: 'ledger' })],
      schedule: Array.from({ length: REPEATS }, () => [
        afterRecovery(logLater, machine(2)),
        afterPrevious(fault, eventNode(), { event: { log: '^the mark$' } }),
      ]).flat(),
      expect: [nothingLost],
      timing: { steadyMs: 500, stabilityMs: 500 },
    });
    const { history, verdict } = (await runScenario(scenario, { reports: reports.path })).report;
    const delays = history.events.of('injected').flatMap(({ sinceEvent }) => sinceEvent?.ms ?? []);
    if (delays.length < REPEATS || verdict.inconclusiveReasons.length > 0)
      throw new Error(verdict.because);
    rows.push({ what: fault.kind, timing: timingOf(delays) });
  }
  const what = 'From a log line to the slowest kind of fault (median)';
  const foundMs = Math.max(...rows.map(({ timing }) => timing.medianMs));
  return `${timingTable(rows)}\n${targetLine({ what, foundMs, atMostMs: 50 })}`;
}
