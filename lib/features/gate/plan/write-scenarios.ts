import { join, relative } from 'node:path';
import type { FolderOf } from '../../../configuration/predict/predict-fault.ts';
import { saveScenario } from '../../../run/selection/save.ts';
import type { Arm, Arms } from '../diff/arms.ts';
import { type DurabilityChange, losesMore, needsPartition } from '../diff/durability-changes.ts';
import { writeArms } from '../diff/write-arms.ts';
import { addedFault } from './added-fault.ts';
import { addedPartition } from './added-partition.ts';
import type { Margin } from './margin.ts';
import { predictScenario, type ScenarioPredictions } from './predicted-times.ts';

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
