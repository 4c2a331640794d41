import { join, relative } from 'node:path';
import { keepScenario } from '../harness/keep-scenario.ts';
import type { FolderOf } from '../predictions/predict-blow.ts';
import type { Arm, Arms } from './arms.ts';
import { type DurabilityChange, isOfPartition, losesMore } from './durability-changes.ts';
import { fittedBlow } from './fitted-blow.ts';
import { fittedCut } from './fitted-cut.ts';
import { type Foretold, foretell } from './predicted-times.ts';
import type { Margin } from './verdict/margin.ts';
import { writeArms } from './write-arms.ts';

/** A scenario whose files are written to disk, with their predictions. */
export interface LaidOut extends Arms, Foretold {
  readonly folders: Readonly<Record<Arm, FolderOf>>;
}

export function layOut(arms: Arms, folder: string): LaidOut {
  const folders = writeArms(arms, folder);
  return { ...arms, folders, ...foretell(arms, folders) };
}

interface Fitting {
  readonly margin: Margin;
  readonly durability: readonly DurabilityChange[];
}

/**
 * The fault that the gate adds, written as a scenario file so that it can be run again. Empty if
 * none is needed, or if it cannot be written as a file.
 */
export function layOutFitted(
  all: readonly LaidOut[],
  { margin, durability }: Fitting,
  folder: string,
): readonly LaidOut[] {
  const cuts = durability.filter(losesMore).some(isOfPartition)
    ? all.flatMap(({ scenario, folders }) => fittedCut(scenario, folders.baseline) ?? [])
    : [];
  const fitted = fittedBlow(all, margin) ?? cuts[0];
  const from = all.find(({ scenario }) => scenario.name === fitted?.from);
  if (fitted === undefined || from === undefined) return [];
  const path = join(folder, `${fitted.scenario.name}.yaml`);
  if (!keepScenario(path, fitted.scenario)) return [];
  const scenario = { ...fitted.scenario, file: relative(process.cwd(), path) };
  return [layOut({ ...from, scenario }, folder)];
}
