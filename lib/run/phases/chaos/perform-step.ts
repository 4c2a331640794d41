import type { Progress } from '../../../core/async/progress.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import type { Recorder } from '../../../history/history.ts';
import { anyFailed, type StepResult } from '../../../history/step-result.ts';
import type { Timeline } from '../../../history/timeline.ts';
import type { ConfiguredFault, FaultContext } from '../../../model/scenario/fault.ts';
import { type SeenEvent, sinceEvent } from '../../../model/scenario/node-event.ts';
import { entryName } from '../../../model/scenario/step.ts';

export interface PerformStepOptions {
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
  /** Ends the step early, and the run continues. */
  readonly healSignal?: AbortSignal | undefined;
  readonly seen: SeenEvent | undefined;
  /** Its position in the schedule. */
  readonly place: { readonly index: number; readonly step?: number };
}

/** Runs a step on its targets. Its start is recorded as an injection, and its end as a heal. */
export async function performStep(
  step: ConfiguredFault,
  context: FaultContext,
  { timeline, recorder, progress, signal, healSignal, place, seen }: PerformStepOptions,
): Promise<void> {
  const ending = AbortSignal.any([signal, healSignal].filter((one) => one !== undefined));
  const active = await step.inject({ ...context, signal: ending });
  const { at, uncertaintyMs } = active;
  const proofs = [...(await active.prove())];
  recorder.record({
    t: timeline.at(at),
    type: 'injected',
    ...place,
    uncertaintyMs,
    ...sinceEvent(seen, active),
    proofs,
  });
  const results = (await active.perform?.()) ?? [];
  signal?.throwIfAborted();
  recorder.record({
    t: timeline.now(),
    type: 'healed',
    ...place,
    proofs: [...(await active.proveHealed())],
    results: results.map(masked),
  });
  // The verdict may be minutes away.
  if (anyFailed(results)) progress(`${entryName(step.kind, place.index, place.step)} has failed`);
}

const masked = ({ output, ...result }: StepResult): StepResult => ({
  ...result,
  ...(result.failure !== undefined && { failure: withoutSecrets(result.failure).text }),
  ...(output !== undefined && output !== '' && { output: withoutSecrets(output).text }),
});
