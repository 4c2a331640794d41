import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { predictOutage } from '../../configuration/predict/predict-outage.ts';
import { singleLossOf } from '../../configuration/predict/single-loss.ts';
import { type LayersOf, ownLayers } from '../../configuration/predict/system-predictions.ts';
import { encodeText } from '../../core/text/encoding.ts';
import type { ConfigTexts } from '../../model/product/parsed-setting.ts';
import type { DurationRange } from '../../model/product/prediction.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Change } from './changes.ts';
import type { MeasuredOutage } from './outages.ts';

/** The predicted effect of a change on one outage. */
export interface Saving extends MeasuredOutage {
  readonly predicted: DurationRange;
  readonly savesMs: number;
}

/** A system's configuration after some changes. */
export interface ChangedSystem {
  readonly system: string;
  readonly changes: readonly Change[];
  readonly texts: ConfigTexts;
  readonly scenario: Scenario;
}

/** The smallest saving that is worth a change, in ms and as a share of the outage. */
const MIN_SAVING = { ms: 500, share: 0.1 };

/**
 * An outage that lasts this share of its fault's duration ended because the fault was healed, not
 * because of a failover.
 */
const WHOLE_FAULT_SHARE = { from: 0.9, to: 1.5 };
const NEVER: DurationRange = { minMs: Infinity, maxMs: Infinity };

/**
 * The predicted savings of a change, largest first. Empty if the change would make any outage
 * longer. Predictions read folders, so the changed files are written to a temporary one.
 */
export function savingsOf(
  changed: ChangedSystem,
  scenario: Scenario,
  outages: readonly MeasuredOutage[],
): readonly Saving[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-advice-'));
  for (const [name, text] of changed.texts) {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true });
    writeFileSync(join(folder.path, name), encodeText(text));
  }
  const today: LayersOf = (system) => ownLayers(scenario.topology, system);
  const then: LayersOf = (system) => (system === changed.system ? folder.path : today(system));
  const all = outages.flatMap((outage) => {
    const before = wasFailoverBlocked(outage, changed, scenario)
      ? NEVER
      : timeOf(outage, scenario, today);
    const after = timeOf(outage, changed.scenario, then);
    return before && after ? [{ ...outage, before, after }] : [];
  });
  if (all.some(({ before, after }) => after.maxMs > before.maxMs)) return [];
  return all
    .map(({ before, after: { minMs, maxMs }, ...outage }) => ({
      ...outage,
      predicted: { minMs, maxMs },
      savesMs: outage.ms - likelyMs(outage, { before, after: { minMs, maxMs }, scenario }),
    }))
    .filter(({ ms, savesMs }) => savesMs >= Math.max(MIN_SAVING.ms, MIN_SAVING.share * ms))
    .toSorted((one, other) => other.savesMs - one.savesMs);
}

/**
 * The likely outage after a change: it keeps its relative position within the predicted range. An
 * outage that ended because the fault was healed has no such position, and is placed in the middle
 * or higher.
 */
function likelyMs(
  { faultIndex, ms: foundMs }: MeasuredOutage,
  {
    before,
    after,
    scenario,
  }: { readonly before: DurationRange; readonly after: DurationRange; readonly scenario: Scenario },
): number {
  if (!(after.maxMs < before.maxMs)) return foundMs;
  const place = (foundMs - before.minMs) / (before.maxMs - before.minMs);
  // Time beyond the predicted range has another cause, so the change does not remove it.
  if (foundMs > before.maxMs) return after.maxMs + foundMs - before.maxMs;
  const ofFault = foundMs / (scenario.schedule[faultIndex]?.fault.lastsMs ?? 0);
  const isCutShort =
    !(place > 0) || (ofFault >= WHOLE_FAULT_SHARE.from && ofFault <= WHOLE_FAULT_SHARE.to);
  return (
    after.minMs + (isCutShort ? Math.max(0.5, place || 0) : place) * (after.maxMs - after.minMs)
  );
}

function timeOf(
  outage: MeasuredOutage,
  scenario: Scenario,
  layersOf: LayersOf,
): DurationRange | undefined {
  const injection = scenario.schedule[outage.faultIndex];
  const workload = scenario.workloads.find(({ name }) => name === outage.workload);
  const found = injection && workload && predictOutage({ injection, workload, scenario }, layersOf);
  return found !== undefined && 'why' in found ? found.else : found;
}

/**
 * Whether no failover happened, after a kind of failure for which one of these changes removes the
 * failover blocker.
 */
export function wasFailoverBlocked(
  outage: MeasuredOutage,
  { system, changes }: Pick<ChangedSystem, 'system' | 'changes'>,
  { schedule, workloads, topology }: Scenario,
): boolean {
  const injection = schedule[outage.faultIndex];
  const isOwn = workloads.some((one) => one.name === outage.workload && one.system === system);
  if (
    injection === undefined ||
    !isOwn ||
    outage.ms < WHOLE_FAULT_SHARE.from * injection.fault.lastsMs
  )
    return false;
  const loss = singleLossOf(injection, topology);
  return loss !== undefined && changes.some(({ holdsUp }) => holdsUp?.(loss));
}
