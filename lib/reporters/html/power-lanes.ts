import type { History } from '../../core/history.ts';
import { type BlowFacts, blowsOf } from '../blows.ts';
import { fencesOf } from '../fences.ts';
import { faultWords } from '../wording.ts';
import type { Span } from './spans.ts';

/** A machine with the faults that hit it. Outside the spans it had power and no fault. */
export interface PowerLane {
  readonly machine: string;
  readonly spans: readonly Span[];
}

/** Faults that cut a machine's power. */
const POWER: Readonly<Record<string, string>> = { 'power-cycle': 'no power', reboot: 'reboots' };

/** One row for each machine, in the order of the topology. */
export function powerLanes(history: History): readonly PowerLane[] {
  const blows = blowsOf(history);
  return history.header.topology.machines.map((machine) => ({
    machine,
    spans: [
      ...blows
        .filter(({ machines }) => machines.includes(machine))
        .flatMap((blow) => spansOf(blow, history.events.endMs)),
      ...fencesOf(history)
        .filter((fence) => fence.machine === machine)
        .map(
          ({ by, from, to = history.events.endMs }): Span => ({
            from,
            to,
            look: 'blow',
            label: `fenced by ${by}`,
          }),
        ),
    ],
  }));
}

/** One span for the fault until healing starts, and one for the healing. */
function spansOf({ fault, from, to, lastsMs }: BlowFacts, endMs: number): readonly Span[] {
  if (from === undefined) return [];
  const label = POWER[fault] ?? faultWords(fault).noun;
  const until = to ?? endMs;
  const cured = Math.min(from + lastsMs, until);
  const harm = { from, to: cured, look: 'blow', label } as const;
  if (until - cured < 1) return [harm];
  return [
    harm,
    { from: cured, to: until, look: 'cure', label: fault in POWER ? 'starts' : 'heals' },
  ];
}
