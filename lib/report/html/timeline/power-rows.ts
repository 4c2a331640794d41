import type { History } from '../../../history/events.ts';
import { serviceOn } from '../../../history/fault-extent.ts';
import { isStep } from '../../../model/scenario/step.ts';
import { type FaultFacts, faultsOf } from '../../facts/faults.ts';
import { fencesOf } from '../../facts/fences.ts';
import { faultPhrases } from '../../text/wording.ts';
import type { Span } from './spans.ts';

/** A machine with the faults that hit it. Outside the spans it had power and no fault. */
export interface PowerRow {
  readonly machine: string;
  readonly spans: readonly Span[];
}

/** Faults that cut a machine's power. */
const POWER: Readonly<Record<string, string>> = {
  'power-cycle': 'no power',
  reboot: 'reboots',
  'disk-wipe': 'disk wiped',
  'file-damage': 'file damaged',
  replace: 'replaced',
};

/** One row for each machine, in the order of the topology. */
export function powerRows(history: History): readonly PowerRow[] {
  const injections = faultsOf(history);
  return history.header.topology.machines.map((machine) => ({
    machine,
    spans: [
      ...injections
        .filter(({ extent }) => extent.machines.includes(machine))
        .flatMap((injection) => spansOf(injection, machine, history.events.endMs)),
      ...fencesOf(history)
        .filter((fence) => fence.machine === machine)
        .map(
          ({ by, from, to = history.events.endMs }): Span => ({
            from,
            to,
            look: 'fault',
            label: `fenced by ${by}`,
          }),
        ),
    ],
  }));
}

/** One span for the fault until healing starts, and one for the healing. */
function spansOf(
  { fault, from, to, lastsMs, extent }: FaultFacts,
  machine: string,
  endMs: number,
): readonly Span[] {
  if (from === undefined) return [];
  const part = extent.links ?? serviceOn(machine, extent);
  const label =
    POWER[fault] ?? `${faultPhrases(fault).noun}${part === undefined ? '' : ` ${part}`}`;
  const until = to ?? endMs;
  if (isStep(fault))
    return [{ from, to: until, look: fault === 'wait' ? 'healing' : 'fault', label }];
  const healsFrom = Math.min(from + lastsMs, until);
  const active = { from, to: healsFrom, look: 'fault', label } as const;
  if (until - healsFrom < 1) return [active];
  return [
    active,
    { from: healsFrom, to: until, look: 'healing', label: fault in POWER ? 'starts' : 'heals' },
  ];
}
