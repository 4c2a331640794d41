import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { configTexts } from '../core/config-texts.ts';
import type { Texts } from '../core/found-setting.ts';
import type { Extent } from '../core/prediction.ts';
import type { Scenario } from '../core/scenario.ts';
import { type LayersOf, ownLayers } from '../predictions/of-blow.ts';
import { predictBlow } from '../predictions/predict-blow.ts';
import { productNamed } from '../systems/index.ts';
import { type Change, changesOf } from './changes-of.ts';
import { writeFiles } from './write-files.ts';

/** How long one workload was away after one blow, at least. */
export interface FoundOutage {
  readonly blow: number;
  readonly workload: string;
  readonly ms: number;
}

/** What a change should do for one outage. */
export interface Saving extends FoundOutage {
  readonly foretold: Extent;
  readonly savesMs: number;
}

export interface Advice extends Omit<Change, 'texts' | 'step'> {
  /** The files of its system that differ: as they are, and with the change. */
  readonly before: Texts;
  readonly after: Texts;
  /** The greatest first. */
  readonly savings: readonly Saving[];
}

const AT_MOST = 3;

/** What is worth a change: as much as the gate takes for a difference. */
const WORTH = { ms: 500, share: 0.1 };

/**
 * Changes that should shorten the outages of a run, one setting each. The smallest is first: a return to a usual value
 * comes before a step beyond it, and of those the one that saves most.
 */
export function advise(scenario: Scenario, outages: readonly FoundOutage[]): readonly Advice[] {
  const systems = scenario.topology.systems.filter(
    ({ name }) => productNamed(name)?.recovery?.timers.length,
  );
  const helpful = systems.flatMap(({ name }) => {
    const texts = configTexts(ownLayers(scenario.topology, name));
    const changes = changesOf(name, texts)
      .map((change) => ({
        ...change,
        before: texts,
        savings: savingsOf(change, scenario, outages),
      }))
      .filter(({ savings }) => savings.length > 0);
    return [...Map.groupBy(changes, ({ setting, risk }) => `${setting} ${risk}`).values()].flatMap(
      (steps) => steps.slice(0, 1),
    );
  });
  const most = ({ savings }: Pick<Advice, 'savings'>) => savings[0]?.savesMs ?? 0;
  return helpful
    .toSorted((one, other) => one.step - other.step || most(other) - most(one))
    .slice(0, AT_MOST)
    .map(({ texts, step: _, before, ...advice }) => ({
      ...advice,
      before: differing(before, texts),
      after: differing(texts, before),
    }));
}

const differing = (texts: Texts, other: Texts): Texts =>
  new Map([...texts].filter(([name, text]) => other.get(name) !== text));

/** None where it would make any outage longer. Formulas read folders: there is one for a moment. */
function savingsOf(
  change: Change,
  scenario: Scenario,
  outages: readonly FoundOutage[],
): readonly Saving[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-advice-'));
  writeFiles(folder.path, change.texts);
  const today: LayersOf = (system) => ownLayers(scenario.topology, system);
  const changed: LayersOf = (system) => (system === change.system ? folder.path : today(system));
  const all = outages.flatMap((outage) => {
    const [before, after] = [today, changed].map((layersOf) => timeOf(outage, scenario, layersOf));
    return before && after ? [{ ...outage, before, after }] : [];
  });
  if (all.some(({ before, after }) => after.maxMs > before.maxMs)) return [];
  return all
    .map(({ before, after: { minMs, maxMs }, ...outage }) => ({
      ...outage,
      foretold: { minMs, maxMs },
      savesMs: outage.ms - likelyMs(outage.ms, before, { minMs, maxMs }),
    }))
    .filter(({ ms, savesMs }) => savesMs >= Math.max(WORTH.ms, WORTH.share * ms))
    .toSorted((one, other) => other.savesMs - one.savesMs);
}

/** An outage keeps its place within the range. One that had none, as the blow was over first, is put in the middle. */
function likelyMs(foundMs: number, before: Extent, after: Extent): number {
  if (!(after.maxMs < before.maxMs)) return foundMs;
  const place = (foundMs - before.minMs) / (before.maxMs - before.minMs);
  // What it took beyond the range has another cause, and stays.
  if (foundMs > before.maxMs) return after.maxMs + foundMs - before.maxMs;
  return after.minMs + (place > 0 ? place : 0.5) * (after.maxMs - after.minMs);
}

function timeOf(outage: FoundOutage, scenario: Scenario, layersOf: LayersOf): Extent | undefined {
  const blow = scenario.schedule[outage.blow];
  const workload = scenario.workloads.find(({ name }) => name === outage.workload);
  const found = blow && workload && predictBlow({ blow, workload, scenario }, layersOf);
  return found !== undefined && 'why' in found ? found.else : found;
}
