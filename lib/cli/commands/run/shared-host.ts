// What `runMany` needs from the gate's rules if runs share a host. The folder `run` cannot import those rules.

import { monotonicClock } from '../../../core/async/clock.ts';
import { withWaits } from '../../../core/async/waits.ts';
import { comparedTimes, isSoakTest } from '../../../gate/plan/repetition.ts';
import { slowHostEffectIn } from '../../../gate/run/slow-host.ts';
import type { Recorder } from '../../../history/history.ts';
import { busyHostIn } from '../../../judge/verdict/host-overload.ts';
import type { Report } from '../../../judge/verdict/report.ts';
import type { RecordRequest, RecordUpdate } from '../../../run/own-process.ts';
import { prepareRun } from '../../../run/prepare-run.ts';
import { type RecordedRun, recordRun } from '../../../run/record-run.ts';
import { watchCapacity } from '../../../run/recording/watch-capacity.ts';
import { namedScenarios } from '../../../run/selection/from-arguments.ts';

/** The child's side of `recordInChild`. The parent writes the reports, because it may have to repeat the run. */
export async function recordForParent(
  { scenario: named, ...request }: RecordRequest,
  send: (update: RecordUpdate) => void,
  signal: AbortSignal,
): Promise<RecordedRun> {
  const [scenario] = await namedScenarios([named], request.suites);
  if (scenario === undefined) throw new RangeError(`${named} is not a scenario`);
  using repeated = withWaits(monotonicClock, (activity, detail) =>
    send({ type: 'progress', activity, detail }),
  );
  const options = { ...request, signal, progress: repeated.progress };
  const note = (text: string) => send({ type: 'note', text });
  const prepared = await prepareRun(scenario, { ...options, note });
  const capacity = watchCapacity(prepared.scenario.topology, {
    onRoom: () => {},
    onCapacity: (_, pairs) => send({ type: 'capacity', clusters: 2 * pairs }),
  });
  const record: Recorder['record'] = (event) => {
    if (event.type === 'phase') send({ type: 'phase', phase: event.phase });
    // A soak test makes no last estimate: its long watch without faults would understate the CPU use.
    if (event.type !== 'phase' || event.phase !== 'final' || !isSoakTest(scenario))
      capacity.record(event);
  };
  return await recordRun(prepared, { ...options, watch: () => ({ record }) });
}

/** A sentence, if the host was overloaded during a run, or has made one of its times imprecise. */
export const slowHostIn = (report: Report): string | undefined =>
  slowHostEffectIn(report, comparedTimes) ?? busyHostIn(report.history)?.because;
