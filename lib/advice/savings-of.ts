import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Texts } from '../core/found-setting.ts';
import type { Extent } from '../core/prediction.ts';
import type { Scenario } from '../core/scenario.ts';
import { howGone } from '../predictions/how-gone.ts';
import { type LayersOf, ownLayers } from '../predictions/of-blow.ts';
import { predictOutage } from '../predictions/predict-outage.ts';
import type { Change } from './changes-of.ts';
import type { FoundOutage } from './found-outages.ts';
import { writeFiles } from './write-files.ts';

/** What a change should do for one outage. */
export interface Saving extends FoundOutage {
  readonly foretold: Extent;
  readonly savesMs: number;
}

/** A system as it is after some changes. */
export interface Changed {
  readonly system: string;
  readonly changes: readonly Change[];
  readonly texts: Texts;
  readonly scenario: Scenario;
}

/** What is worth a change: as much as the gate takes for a difference. */
const WORTH = { ms: 500, share: 0.1 };

/** An outage of this share of its blow was ended by the blow's end, and by no failover. */
const AS_LONG = { from: 0.9, to: 1.5 };
const NEVER: Extent = { minMs: Infinity, maxMs: Infinity };

/** The greatest first; none where it would make any outage longer. Formulas read folders: there is one for a moment. */
export function savingsOf(
  changed: Changed,
  scenario: Scenario,
  outages: readonly FoundOutage[],
): readonly Saving[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-advice-'));
  writeFiles(folder.path, changed.texts);
  const today: LayersOf = (system) => ownLayers(scenario.topology, system);
  const then: LayersOf = (system) => (system === changed.system ? folder.path : today(system));
  const all = outages.flatMap((outage) => {
    const before = wasHeldUp(outage, changed, scenario) ? NEVER : timeOf(outage, scenario, today);
    const after = timeOf(outage, changed.scenario, then);
    return before && after ? [{ ...outage, before, after }] : [];
  });
  if (all.some(({ before, after }) => after.maxMs > before.maxMs)) return [];
  return all
    .map(({ before, after: { minMs, maxMs }, ...outage }) => ({
      ...outage,
      foretold: { minMs, maxMs },
      savesMs: outage.ms - likelyMs(outage, { before, after: { minMs, maxMs }, scenario }),
    }))
    .filter(({ ms, savesMs }) => savesMs >= Math.max(WORTH.ms, WORTH.share * ms))
    .toSorted((one, other) => other.savesMs - one.savesMs);
}

/** An outage keeps its place within the range. One that had none, as the blow was over first, is put in the middle at least. */
function likelyMs(
  { blow, ms: foundMs }: FoundOutage,
  {
    before,
    after,
    scenario,
  }: { readonly before: Extent; readonly after: Extent; readonly scenario: Scenario },
): number {
  if (!(after.maxMs < before.maxMs)) return foundMs;
  const place = (foundMs - before.minMs) / (before.maxMs - before.minMs);
  // What it took beyond the range has another cause, and stays.
  if (foundMs > before.maxMs) return after.maxMs + foundMs - before.maxMs;
  const ofBlow = foundMs / (scenario.schedule[blow]?.fault.lastsMs ?? 0);
  const isCutShort = !(place > 0) || (ofBlow >= AS_LONG.from && ofBlow <= AS_LONG.to);
  return (
    after.minMs + (isCutShort ? Math.max(0.5, place || 0) : place) * (after.maxMs - after.minMs)
  );
}

function timeOf(outage: FoundOutage, scenario: Scenario, layersOf: LayersOf): Extent | undefined {
  const blow = scenario.schedule[outage.blow];
  const workload = scenario.workloads.find(({ name }) => name === outage.workload);
  const found = blow && workload && predictOutage({ blow, workload, scenario }, layersOf);
  return found !== undefined && 'why' in found ? found.else : found;
}

/** Whether nobody took over, after a loss at which one of these changes clears the way. */
export function wasHeldUp(
  outage: FoundOutage,
  { system, changes }: Pick<Changed, 'system' | 'changes'>,
  { schedule, workloads, topology }: Scenario,
): boolean {
  const blow = schedule[outage.blow];
  const isOwn = workloads.some((one) => one.name === outage.workload && one.system === system);
  if (blow === undefined || !isOwn || outage.ms < AS_LONG.from * blow.fault.lastsMs) return false;
  const loss = howGone(blow, topology);
  return loss !== undefined && changes.some(({ holdsUp }) => holdsUp?.(loss));
}
