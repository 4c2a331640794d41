import { join, relative } from 'node:path';
import { saveScenario } from '../harness/keep-scenario.ts';
import type { FolderOf } from '../predictions/predict-blow.ts';
import type { Arm, Arms } from './arms.ts';
import { type DurabilityChange, losesMore, needsPartition } from './durability-changes.ts';
import { addedFault } from './fitted-blow.ts';
import { addedPartition } from './fitted-cut.ts';
import { predictScenario, type ScenarioPredictions } from './predicted-times.ts';
import type { Margin } from './verdict/margin.ts';
import { writeArms } from './write-arms.ts';

/** A scenario whose files are written to disk, with their predictions. */
export interface WrittenScenario extends Arms, ScenarioPredictions {
  readonly folders: Readonly<Record<Arm, FolderOf>>;
}

export function writeScenarioFiles(arms: Arms, folder: string): WrittenScenario {
  const folders = writeArms(arms, folder);
  return { ...arms, folders, ...predictScenario(arms, folders) };
}

interface AddedFaultOptions {
  readonly margin: Margin;
  readonly durability: readonly DurabilityChange[];
}

/**
 * The fault that the gate adds, written as a scenario file so that it can be run again. Empty if
 * none is needed, or if it cannot be written as a file.
 */
export function writeAddedFault(
  all: readonly WrittenScenario[],
  { margin, durability }: AddedFaultOptions,
  folder: string,
): readonly WrittenScenario[] {
  const cuts = durability.filter(losesMore).some(needsPartition)
    ? all.flatMap(({ scenario, folders }) => addedPartition(scenario, folders.baseline) ?? [])
    : [];
  const fitted = addedFault(all, margin) ?? cuts[0];
  const from = all.find(({ scenario }) => scenario.name === fitted?.from);
  if (fitted === undefined || from === undefined) return [];
  const path = join(folder, `${fitted.scenario.name}.yaml`);
  if (!saveScenario(path, fitted.scenario)) return [];
  const scenario = { ...fitted.scenario, file: relative(process.cwd(), path) };
  return [writeScenarioFiles({ ...from, scenario }, folder)];
}
