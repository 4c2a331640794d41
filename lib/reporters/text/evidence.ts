import type { History } from '../../core/history/events.ts';
import type { HistoryEvent } from '../../core/history/history.ts';
import { describeEvent } from './describe-event.ts';
import { formatTime } from './format.ts';

const SHOWN = 10;

/**
 * The events at these positions, in order and one to a line. If there are many, only the first and
 * last few are shown.
 */
export function evidenceLines(history: History, evidence: readonly number[]): readonly string[] {
  const positions = [...new Set(evidence)].sort((one, other) => one - other);
  const lines = positions.flatMap((position) => line(history, position));
  if (lines.length <= SHOWN) return lines;
  const leftOut = `... ${(lines.length - SHOWN).toLocaleString('en')} more in the history ...`;
  return [...lines.slice(0, SHOWN / 2), leftOut, ...lines.slice(-SHOWN / 2)];
}

function line(history: History, position: number): readonly string[] {
  const event = history.events.at(position);
  if (event === undefined) return [];
  return [
    `${formatTime(event.t)}  ${describeEvent(event, history.events)}${targetWords(history, event)}`,
  ];
}

/** The kind and the machines of an injected fault. */
function targetWords({ events }: History, event: HistoryEvent): string {
  if (event.type !== 'injected') return '';
  const injection = events
    .of('blow')
    .find(({ index, step }) => index === event.index && step === event.step);
  return injection === undefined ? '' : `: ${injection.fault} on ${injection.machines.join(', ')}`;
}
