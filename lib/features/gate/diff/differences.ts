import { type Files, systemsOf } from '../../../configuration/files.ts';
import type { Layer } from '../../../configuration/read/layer.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { withAccepted } from './accept.ts';
import type { Arms, ArmsOptions } from './arms.ts';
import { fileDifferences } from './file-differences.ts';
import { newRisks } from './new-risks.ts';
import { withPredictedLosses } from './predicted-losses.ts';
import { orderDifferences, settingDifferences } from './setting-differences.ts';
import { inOrder } from './summary.ts';
import { unparsedLines } from './unparsed-lines.ts';
import {
  type WrittenPair,
  withoutVariants,
  writtenInFolders,
  writtenOnScenario,
} from './user-files.ts';
import { isMainFile } from './winning-files.ts';

/**
 * Every difference between the candidate and the baseline, and how it is judged with these scenarios.
 * A difference is `not judged` unless there is a reason for another status.
 */
export function differencesOf(
  arms: readonly Arms[],
  { baseline, candidate, accept = [] }: ArmsOptions,
): readonly Difference[] {
  const folder = baseline.kind === 'folder' ? baseline.layer : undefined;
  const inFiles =
    folder === undefined
      ? fromScenarios(candidate, arms)
      : writtenInFolders(candidate, folder).flatMap((pair) => differencesIn(pair, arms));
  const known = new Map(
    folder?.files.map(({ system, name, text }) => [`${system}/${name}`, text]) ??
      arms.flatMap(({ files }) => [...files.baseline]),
  );
  const all = [
    ...inFiles,
    ...fileDifferences({ candidate, baseline: folder, known }, inFiles),
    ...newRisks(candidate, folder),
  ];
  return inOrder(all.map((one) => withAccepted(one, accept)));
}

/** Without a baseline folder, the candidate is compared with the files of each scenario. */
function fromScenarios(candidate: Layer, arms: readonly Arms[]): readonly Difference[] {
  return arms.flatMap(({ files: { baseline: own } }) => {
    const files = candidate.files.filter(({ system }) => systemsOf(own).includes(system));
    const layer = { ...candidate, files };
    const pair = writtenOnScenario(layer, own);
    const listed = differencesIn(pair, arms);
    const hidden = overriddenDifferences(layer, { own, pair, arms });
    return [...listed, ...hidden.filter((one) => !listed.some(isSameSetting(one)))];
  });
}

interface OnScenario {
  readonly own: Files;
  /** The candidate on top of `own`. */
  readonly pair: WrittenPair;
  readonly arms: readonly Arms[];
}

/** The changes of the candidate's main files that the scenario's other files override. */
function overriddenDifferences(
  candidate: Layer,
  { own, pair, arms }: OnScenario,
): readonly Difference[] {
  const mains = candidate.files.filter(isMainFile);
  const plain = writtenOnScenario(candidate, withoutVariants(own, mains));
  const overridden = settingDifferences({ before: pair.after, after: plain.after }, []);
  const hidden = settingDifferences(plain, arms).filter((one) =>
    overridden.some(isSameSetting(one)),
  );
  return hidden.length === 0 ? [] : withPredictedLosses(hidden, plain, arms);
}

const isSameSetting =
  (one: Difference) =>
  ({ setting }: Difference): boolean =>
    setting !== undefined && setting === one.setting;

const differencesIn = (pair: WrittenPair, arms: readonly Arms[]): readonly Difference[] => [
  ...withPredictedLosses(settingDifferences(pair, arms), pair, arms),
  ...orderDifferences(pair, arms),
  ...unparsedLines(pair),
];
