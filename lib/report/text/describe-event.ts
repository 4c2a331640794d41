import { formatMs } from '../../core/text/duration.ts';
import type { Events } from '../../history/events.ts';
import type { Completion } from '../../history/format/load-events.ts';
import type { EventOf, HistoryEvent } from '../../history/history.ts';
import { entryName, isStep } from '../../model/scenario/step.ts';

/** An event as one line of text. */
export function describeEvent(
  event: HistoryEvent,
  events: Pick<Events, 'invocation' | 'of'>,
): string {
  switch (event.type) {
    case 'phase':
      return `phase ${event.phase} begins`;
    case 'invoke':
      return `${operation(event)}, scheduled for ${formatMs(event.due)}`;
    case 'ok':
    case 'fail':
    case 'info':
      return completion(event, events.invocation(event.workload, event.id));
    case 'injection':
      return `${entryName(event.fault, event.index)}: ${event.fault} targets ${event.target} (${(event.services ?? event.machines).join(', ')})`;
    case 'ordered':
      return `${entryName(event.entry.fault, event.index)} is requested: ${event.entry.fault} on ${event.entry.target}`;
    case 'load':
      return `${event.workload}: the load ${event.stage}`;
    case 'injected':
      return events
        .of('injection')
        .some(({ index, fault }) => index === event.index && isStep(fault))
        ? `step ${event.index + 1} begins`
        : `fault ${event.index + 1} is in effect, ± ${formatMs(event.uncertaintyMs)}`;
    case 'healed':
      return event.results === undefined
        ? `fault ${event.index + 1} is healed`
        : `step ${event.index + 1} has ended`;
    case 'fence':
      return `${event.machine}, fenced by ${event.by}, is switched ${event.power}`;
    case 'observation':
      return `${event.system} on ${event.machine}: ${event.reachable ? `role ${event.role}, members ${event.members.join(', ') || 'none'}, ${JSON.stringify(event.state)}` : (event.error ?? 'unreachable')}`;
    case 'virtual-ips':
      return Object.entries(event.owners)
        .map(([address, owners]) => `${address} is on ${owners.join(' and ') || 'no machine'}`)
        .join('; ');
    case 'redundancy':
      return `${event.system}: redundancy ${event.full ? 'full' : 'reduced'}, ${event.detail}`;
    case 'steadiness':
      if (event.missedEvent) return event.detail;
      return `${event.index === undefined ? '' : `before fault ${event.index + 1}: `}${event.steady ? 'steady' : 'not steady'}: ${event.detail}`;
    case 'log':
      return `${event.machine}/${event.service}: ${event.line}`;
    case 'file':
      return `${event.machine}: a file is renamed to ${event.path}`;
    case 'harness':
      return `harness: operations started up to ${formatMs(event.latenessMaxMs)} late, event-loop delay ${formatMs(event.loopDelayMaxMs)}`;
    case 'final-read':
      return finalRead(event);
    case 'filled':
      return `${event.system} took ${event.mib} MiB in ${formatMs(event.tookMs)}`;
    case 'data-check':
      return `check of the data of ${event.system}: ${event.tallies.flatMap(({ details }) => details).join(', ') || 'no loss found'}`;
    case 'end':
      return `the run ends: ${event.outcome}`;
  }
}

const operation = ({ workload, id, clientIndex, f, value }: EventOf<'invoke'>): string =>
  `${workload} #${id}: client ${clientIndex} sent ${f}(${value === null ? '' : JSON.stringify(value)})`;

const meanings = { ok: 'succeeded', fail: 'failed', info: 'had an unknown outcome' } as const;

function completion(
  { type, t, workload, id, machine, error }: Completion,
  invoked: EventOf<'invoke'> | undefined,
): string {
  const name = invoked ? operation(invoked) : `${workload} #${id}`;
  const after = invoked ? ` after ${formatMs(t - invoked.due)}` : '';
  const by = machine === undefined ? '' : ` on ${machine}`;
  const why = error === undefined ? '' : `: ${error.code} ${error.message}`;
  return `${name}, which ${meanings[type]}${by}${after}${why}`;
}

function finalRead(event: EventOf<'final-read'>): string {
  const { workload, machine, pass, elements, error, beforeRebuild } = event;
  const held = beforeRebuild?.elements?.length.toLocaleString('en');
  const before = held === undefined ? '' : `, and ${held} before its rebuild`;
  const what = `final read of ${workload} on ${machine}${pass === 'live' ? '' : ', after the final restart'}`;
  if (event.skipped !== undefined) return `${what} was skipped: ${event.skipped}`;
  if (event.shard === null) return `${what}: the node stores no data`;
  if (error !== undefined) return `${what} failed: ${error.code} ${error.message}`;
  return `${what}: ${(elements?.length ?? 0).toLocaleString('en')} values found${before}`;
}
