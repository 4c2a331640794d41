import { formatMs } from '../../core/text/duration.ts';
import type { History } from '../../history/events.ts';
import { extentOf, type FaultExtent } from '../../history/fault-extent.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import type { Fact } from '../../history/format/values.ts';
import type { EventOf } from '../../history/history.ts';
import type { StepResult } from '../../history/step-result.ts';
import { unreadableMachinesIn } from '../../judge/verdict/down-nodes.ts';
import { uncheckedNotes } from '../../judge/verdict/unhealthy.ts';
import type { Repeat } from '../../model/scenario/schedule.ts';
import { entryName, isStep } from '../../model/scenario/step.ts';
import { faultPhrases } from '../text/wording.ts';
import { damageNotes } from './damaged-files.ts';
import { restartNotes } from './restarts.ts';

/** A scheduled fault, with everything that the history records about it. */
export interface FaultFacts {
  readonly index: number;
  readonly step: number | undefined;
  /** `2`, or `2.1` for the first machine of a rolling fault. */
  readonly number: string;
  readonly fault: string;
  readonly target: string;
  readonly settings: Readonly<Record<string, Fact>>;
  /** Empty if the fault was not injected. */
  readonly machines: readonly string[];
  readonly extent: FaultExtent;
  /** Says that the fault affected more than the service that its target names. */
  readonly note: string | undefined;
  /** `kill galera-1, healed after 10.09 s`. */
  readonly label: string;
  /** When the fault took effect; undefined if it was not injected. */
  readonly from: number | undefined;
  /** When the fault was healed; undefined if that was not observed. */
  readonly to: number | undefined;
  /** The planned time from injection to the start of healing. */
  readonly lastsMs: number;
  /** For a power cut after which the machines return one by one: the time between them. */
  readonly backEveryMs?: number;
  /** For all repetitions of a fault together: how many there were, and the planned pause. */
  readonly repeat?: Repeat;
  readonly injectedProofs: readonly Proof[];
  readonly healedProofs: readonly Proof[];
  /** For a step that has ended: its result for each target. */
  readonly results: readonly StepResult[];
}

/**
 * Every scheduled fault in order, injected or not. A rolling or repeated fault has one entry for each step.
 */
export function faultsOf({ header, events }: History): readonly FaultFacts[] {
  const all = [...events.of('injection'), ...events.of('injected'), ...events.of('healed')];
  return header.schedule.flatMap((planned, index) => {
    const own = all.filter((event) => event.index === index);
    const steps = own.length === 0 ? [undefined] : [...new Set(own.map(({ step }) => step))];
    return steps.map((step) =>
      factsOf(
        planned,
        { index, step },
        own.filter((event) => event.step === step),
      ),
    );
  });
}

/** Like `faultsOf`, but all repetitions of a fault are one entry, from the first injection to the last heal. */
export const entriesOf = (history: History): readonly FaultFacts[] =>
  [...Map.groupBy(faultsOf(history), ({ index }) => index)].flatMap(([index, steps]) => {
    const { repeat } = history.header.schedule[index] ?? {};
    const [first] = steps;
    if (repeat === undefined || first === undefined || steps.length === 1) return steps;
    const proofs = (key: 'injectedProofs' | 'healedProofs'): readonly Proof[] =>
      steps.flatMap((one) =>
        one[key].map((proof) => ({ ...proof, statement: `${one.number}: ${proof.statement}` })),
      );
    return {
      ...first,
      number: `${index + 1}`,
      to: steps.at(-1)?.to,
      repeat: { ...repeat, times: steps.length },
      injectedProofs: proofs('injectedProofs'),
      healedProofs: proofs('healedProofs'),
    };
  });

/** The notes on a run's cluster. */
const clusterNotes = (history: History): readonly string[] => [
  ...history.events.of('phase').flatMap(({ notes = [] }) => notes),
  ...unreadableMachinesIn(history).map(
    (machine) =>
      `the data of ${machine} could not be read, so lost writes can be counted only on other nodes`,
  ),
  ...restartNotes(history),
  ...new Set(
    history.events
      .of('final-read')
      .flatMap(({ machine, skipped }) =>
        skipped === undefined ? [] : `the data of ${machine} was not read, because ${skipped}`,
      ),
  ),
];

/** The notes on a run's cluster and on its faults, each once. */
export const runNotes = (history: History): readonly string[] => [
  ...damageNotes(history),
  ...uncheckedNotes(history),
  ...clusterNotes(history),
  ...new Set(history.events.of('injection').flatMap(({ note }) => note ?? [])),
  ...eventNotes(history),
];

/** How soon each fault has followed its event. */
const eventNotes = ({ header, events }: History): readonly string[] =>
  events.of('injected').flatMap(({ index, sinceEvent }) => {
    if (sinceEvent === undefined) return [];
    const { ms, resolutionMs, machine, what } = sinceEvent;
    const name = entryName(header.schedule[index]?.fault ?? '', index);
    return `${name} came ${formatMs(ms)} ± ${formatMs(resolutionMs)} after its event on ${machine}: ${what}`;
  });

function factsOf(
  { fault, target, settings, lastsMs }: History['header']['schedule'][number],
  { index, step }: Pick<FaultFacts, 'index' | 'step'>,
  own: readonly (EventOf<'injection'> | EventOf<'injected'> | EventOf<'healed'>)[],
): FaultFacts {
  const injection = own.find((event) => event.type === 'injection');
  const injected = own.find((event) => event.type === 'injected');
  const healed = own.find((event) => event.type === 'healed');
  const machines = injection?.machines ?? [];
  const script = injection?.settings['script'];
  const extent = extentOf(injection ?? { fault, target, settings }, injected?.proofs);
  const what = `${faultPhrases(fault).noun} ${extent.links ?? extent.names.join(', ')}`;
  const lasted =
    injected && healed
      ? `, ${isStep(fault) ? 'ended' : 'healed'} after ${formatMs(healed.t - injected.t)}`
      : injected
        ? ''
        : ', not proven';
  return {
    index,
    step,
    number: step === undefined ? `${index + 1}` : `${index + 1}.${step + 1}`,
    fault,
    target,
    settings: { ...settings, ...(script !== undefined && { script }) },
    machines,
    extent,
    note: injection?.note,
    label: `${what.trimEnd()}${lasted}`,
    from: injected?.t,
    to: healed?.t,
    lastsMs,
    ...('backEveryMs' in settings && { backEveryMs: Number(settings['backEveryMs']) }),
    injectedProofs: injected?.proofs ?? [],
    healedProofs: healed?.proofs ?? [],
    results: healed?.results ?? [],
  };
}
