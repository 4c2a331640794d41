import { nounFor } from '../../core/text/wording.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { faultsOf, type KeptFault, type Scenario } from '../../model/scenario/scenario.ts';
import { afterRecovery, type Injection } from '../../model/scenario/schedule.ts';
import { named, one } from '../../model/scenario/target.ts';
import { failureOf } from '../../report/facts/failure.ts';
import { type Injected, injectedIn } from './injected.ts';

/** Runs a scenario with only these faults, and says whether it fails as the whole one did. */
export type Shows = (faults: readonly KeptFault[], what: string) => Promise<boolean>;

/**
 * Drops the faults that a failure does not need: first whole episodes, then single faults.
 *
 * @param failed a failed run of the scenario, which shows the episode to try first
 */
export async function fewestFaults(
  scenario: Scenario,
  shows: Shows,
  failed: Report | undefined,
): Promise<readonly KeptFault[]> {
  const injected = failed ? injectedIn(failed.history) : [];
  const isNeeded = ({ was }: KeptFault): boolean =>
    injected.length === 0 || injected.some(({ index }) => index === was);
  const episodes = episodesOf(faultsOf(scenario).filter(isNeeded));
  const showsWith = (part: readonly KeptFault[]): Promise<boolean> =>
    shows(
      withoutOrphans(part, injected),
      `with only ${nounFor(part.length, 'fault')} ${part.map(({ was }) => was + 1).join(', ')}`,
    );
  const suspect = failed && suspectIn(failed);
  const first = episodes.find((own) => own.some(({ was }) => was === suspect));
  // A narrow moment is not hit every time, so the likeliest episode gets a second run.
  const isEnough =
    first !== undefined &&
    episodes.length > 1 &&
    ((await showsWith(first)) || (await showsWith(first)));
  const needed = isEnough ? [first] : await ddmin(episodes, (part) => showsWith(part.flat()));
  return withoutOrphans(await ddmin(needed.flat(), showsWith), injected);
}

/** The position of the fault after which a run began to fail, as far as its history shows that. */
export function suspectIn(report: Report): number | undefined {
  const { faults = [], outages: [outage] = [] } = failureOf(report)?.periods ?? {};
  return outage && faults.findLast(({ from }) => from <= outage.from)?.injection.index;
}

const isChained = ({ when }: Injection): boolean =>
  'afterPreviousMs' in when || 'withPrevious' in when;

/** An episode is an entry together with those that depend on it. */
export function episodesOf<Fault extends { readonly injection: Injection }>(
  faults: readonly Fault[],
): readonly (readonly Fault[])[] {
  const episodes: Fault[][] = [];
  for (const fault of faults) {
    const open = isChained(fault.injection) ? episodes.at(-1) : undefined;
    if (open === undefined) episodes.push([fault]);
    else open.push(fault);
  }
  return episodes;
}

/**
 * Without the fault that causes it, an event never comes. The entry that waited for it is then injected into a healthy
 * cluster, which shows whether the failure needs that moment at all.
 */
const withoutOrphans = (
  part: readonly KeptFault[],
  injected: readonly Injected[],
): readonly KeptFault[] =>
  part.map((kept, at) => {
    const { was, injection } = kept;
    const { event, fault, target, until, repeat } = injection;
    if (event === undefined || !isChained(injection) || part[at - 1]?.was === was - 1) return kept;
    const hit = injected.find(({ index }) => index === was);
    const same = hit === undefined ? one() : (hit.byRole ?? named(...hit.machines));
    const plain = target.selection.select === 'event' ? { ...target, ...same } : target;
    return { was, injection: afterRecovery(fault, plain, { until, repeat }) };
  });

/**
 * Delta debugging: finds a part of a list that still fails, and no longer fails if any one item is
 * removed. The whole list must be known to fail. It follows Zeller and Hildebrandt's ddmin
 * ("Simplifying and Isolating Failure-Inducing Input", 2002).
 */
export async function ddmin<T>(
  all: readonly T[],
  shows: (part: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  let left = all;
  let pieces = Math.min(2, all.length);
  while (left.length > 1) {
    const parts = split(left, pieces);
    const subset = await first(parts, shows);
    if (subset !== undefined) {
      left = subset;
      pieces = Math.min(2, left.length);
      continue;
    }
    // With two parts, each complement is the other part, which was already tried.
    const rests =
      pieces === 2 ? [] : parts.map((part) => left.filter((item) => !part.includes(item)));
    const rest = await first(rests, shows);
    if (rest !== undefined) {
      left = rest;
      pieces = Math.max(pieces - 1, 2);
      continue;
    }
    if (pieces >= left.length) return left;
    pieces = Math.min(2 * pieces, left.length);
  }
  return left;
}

async function first<T>(
  parts: readonly (readonly T[])[],
  shows: (part: readonly T[]) => Promise<boolean>,
): Promise<readonly T[] | undefined> {
  for (const part of parts) if (await shows(part)) return part;
  return undefined;
}

function split<T>(items: readonly T[], pieces: number): readonly (readonly T[])[] {
  return Array.from({ length: pieces }, (_, piece) =>
    items.slice(
      Math.floor((piece * items.length) / pieces),
      Math.floor(((piece + 1) * items.length) / pieces),
    ),
  );
}
