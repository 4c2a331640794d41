import { seededRandom } from '../../../core/async/random.ts';
import { beginWait } from '../../../core/async/waits.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import type { EventPlace, SeenEvent } from '../../../model/scenario/node-event.ts';
import { describeNodeEvent, EVENT_WITHIN_MS } from '../../../model/scenario/node-event.ts';
import type { AwaitedEvent } from '../../../model/scenario/schedule.ts';
import { machinesFor, resolveTarget, type Target } from '../../../model/scenario/target.ts';
import type { InjectAndHealOptions } from './inject-and-heal.ts';

/** Waits for the event of an entry that is due, and then for its `afterMs`. Records it if none comes. */
export async function awaitEvent(
  event: AwaitedEvent,
  { target, index }: { readonly target: Target; readonly index: number },
  options: InjectAndHealOptions,
): Promise<SeenEvent | undefined> {
  const { clock, signal, events, recorder, timeline, progress, cluster } = options;
  const { on, withinMs = EVENT_WITHIN_MS, afterMs = 0 } = event;
  const named = describeNodeEvent(event);
  const chosen =
    on &&
    resolveTarget(on, {
      machines: machinesFor(on, cluster.machines),
      observations: options.observations(),
      serving: options.serving,
      // The schedule's own numbers would change the targets that the dry run has shown.
      random: seededRandom(options.seed, `event ${index}`),
    }).flat();
  const isAt = (place: EventPlace): boolean => {
    const machine = cluster.machines.find(({ name }) => name === place.machine);
    if (machine === undefined || chosen?.includes(machine.name) === false) return false;
    const canBeHit = target.selection.select !== 'event' || runs(machine, target);
    return canBeHit && runs(machine, on, place);
  };
  progress(`waiting for ${named}`);
  using _wait = beginWait(clock, `there is ${named}`, withinMs + afterMs);
  const hasNoMachine = chosen?.length === 0;
  const seen = hasNoMachine ? undefined : await events.next(event, { isAt, withinMs, signal });
  signal?.throwIfAborted();
  if (seen === undefined) {
    const detail = hasNoMachine
      ? `it was to wait for ${named}, and no machine matched that target`
      : `${named} did not come within ${formatMs(withinMs)}${unknownKeys(event, options)}`;
    const missed = { index, steady: false, missedEvent: true, detail } as const;
    recorder.record({ t: timeline.now(), type: 'steadiness', ...missed });
    return undefined;
  }
  const leftMs = seen.at + afterMs - clock.now();
  if (leftMs > 0) await clock.sleep(leftMs, signal);
  return seen;
}

/** A user's own product declares no states, so the dry run may have accepted a wrong key. */
function unknownKeys(event: AwaitedEvent, { observations }: InjectAndHealOptions): string {
  if (!('state' in event)) return '';
  const polls = observations()
    .values()
    .flatMap((system) => system.values());
  const known = new Set(polls.flatMap(({ state }) => Object.keys(state)));
  if (Object.keys(event.state).every((key) => known.has(key))) return '';
  return ` (the keys that the nodes report now: ${[...known].join(', ') || 'none'})`;
}

/** Whether a machine has a service that a target names, and that the event has come from. */
const runs = (
  { services }: Machine,
  { service, system }: Pick<Target, 'service' | 'system'> = {},
  from: Partial<EventPlace> = {},
): boolean =>
  (service ?? system) === undefined ||
  services.some(
    (one) =>
      [service, from.service].every((name) => name === undefined || name === one.name) &&
      [system, from.system].every((name) => name === undefined || name === one.system),
  );
