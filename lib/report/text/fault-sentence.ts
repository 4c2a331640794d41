import { formatMs } from '../../core/text/duration.ts';
import { plural } from '../../core/text/wording.ts';
import { describeRepeat } from '../../model/scenario/schedule.ts';
import { entryName, isStep } from '../../model/scenario/step.ts';
import type { FaultFacts } from '../facts/faults.ts';
import { faultPhrases } from './wording.ts';

/** More faults and steps than this are counted, and the console lists them below. */
export const ENTRIES_NAMED = 3;

/** More kinds of faults than this are counted, not named. */
const KINDS_NAMED = 5;

/** What was done to the cluster, without a full stop. */
export function faultsSentence(injected: readonly FaultFacts[]): string {
  const inOrder = injected.toSorted((one, other) => (one.from ?? 0) - (other.from ?? 0));
  const [first] = inOrder;
  if (first === undefined) return 'No fault was scheduled';
  if (injected.length === 1 && first.number === '1') return `${whatWasDone(first)}${lasted(first)}`;
  if (injected.length <= ENTRIES_NAMED)
    return inOrder.map((one) => numbered(one, first)).join('. ');
  const steps = injected.filter(({ fault }) => isStep(fault)).length;
  if (steps > 0) {
    const faults = injected.filter(({ fault }) => !isStep(fault));
    const ran = `${plural(steps, 'step')} ran`;
    return faults.length === 0 ? ran : `${faultsSentence(faults)}. ${ran}`;
  }
  const kinds = Map.groupBy(injected, ({ fault }) => faultPhrases(fault).noun);
  const counted = [...kinds].map(([noun, same]) => `${same.length} × ${noun}`);
  const what = kinds.size > KINDS_NAMED ? `of ${kinds.size} kinds` : counted.join(', ');
  return `${injected.length} faults were injected (${what})`;
}

/** `edge-1/haproxy was stopped`, or `Traffic from a to b was cut`. */
export function whatWasDone({
  fault,
  settings,
  injectedProofs,
  extent: { names, links },
}: FaultFacts): string {
  if (fault === 'file-damage') {
    const files = new Set(injectedProofs.flatMap(({ damaged }) => damaged?.file ?? []));
    if (files.size === 0) return faultPhrases('reboot').done(names);
    return `${faultPhrases(fault).done(names)} (${settings['damage']}: ${[...files].join(', ')})`;
  }
  if (fault === 'pause' && 'program' in settings)
    return faultPhrases(fault).done(names.map((name) => `${settings['program']} on ${name}`));
  if (fault === 'replace' && settings['address'] === 'new')
    return `${faultPhrases(fault).done(names)} (new address)`;
  if ('device' in settings) return `${faultPhrases(fault).done(names)} (${settings['device']})`;
  if (links === undefined) return faultPhrases(fault).done(names);
  return `Traffic ${links} was ${fault === 'degrade' ? 'degraded' : 'cut'}`;
}

function numbered(entry: FaultFacts, first: FaultFacts): string {
  const afterMs = (entry.from ?? 0) - (first.from ?? 0);
  const since = entryName(first.fault, first.index, first.step);
  const when = entry === first ? '' : `, ${formatMs(afterMs)} after ${since} began`;
  return `${isStep(entry.fault) ? 'Step' : 'Fault'} ${entry.number}${when}: ${whatWasDone(entry)}${lasted(entry)}`;
}

/** How long a fault lasted, and a warning if the sentence before it may not be true. */
export const lasted = (facts: FaultFacts): string =>
  `${duration(facts)}${facts.injectedProofs.every(({ holds }) => holds) ? '' : ', but the fault is not proven'}`;

/** The time until healing started. The boot time of a machine is not part of its power cut. */
function duration(facts: FaultFacts): string {
  const { fault, from = 0, to, lastsMs, backEveryMs, extent, repeat } = facts;
  if (to === undefined) return ', and no healing was observed';
  if (repeat !== undefined) return ` for ${formatMs(lastsMs)}${describeRepeat(repeat)}`;
  const ms = Math.min(lastsMs, to - from);
  if (backEveryMs && extent.machines.length > 1)
    return ` for ${formatMs(ms)} to ${formatMs(ms + (extent.machines.length - 1) * backEveryMs)}`;
  if (['replace', 'disk-wipe', 'file-damage'].includes(fault)) return ` in ${formatMs(to - from)}`;
  return ms === 0 ? '' : ` for ${formatMs(ms)}`;
}
