import { isDeepStrictEqual } from 'node:util';
import type { Difference } from '../configuration/difference.ts';
import { type Files, filesOf, ownFiles, systemsOf } from '../configuration/files.ts';
import type { Layer, LayerFile } from '../configuration/layer.ts';
import { leftOut, withoutFiles } from '../configuration/left-out.ts';
import { onTop, type Stack } from '../configuration/on-top.ts';
import { inReadingOrder } from '../configuration/reading-order.ts';
import {
  type ChangedSetting,
  changedSettings,
  settingsIn,
  shownSettings,
} from '../configuration/settings-in.ts';
import { type Translated, type Translation, translated } from '../configuration/translate.ts';
import { UsageError } from '../core/errors.ts';
import { allOrProblems, problemsOf, tried } from '../core/in-one-message.ts';
import { withProfile } from '../core/profile.ts';
import type { Scenario } from '../core/scenario.ts';
import type { Baseline } from './baseline.ts';
import { type Change, changesBetween } from './changes.ts';
import { differencesOf } from './differences/index.ts';
import { isLeftToHarness } from './left-to-harness.ts';
import { whyNothingRuns } from './nothing-to-tell.ts';
import { isOrderedOtherwise } from './order-of.ts';

/** The two configurations of a comparison. */
export type Arm = 'baseline' | 'candidate';

/** One scenario under both configurations. */
export interface Arms {
  readonly scenario: Scenario;
  readonly files: Readonly<Record<Arm, Files>>;
  readonly changes: readonly Change[];
  /** The same, as the products read it. */
  readonly settings: readonly ChangedSetting[];
  /** The same with their secrets: for comparing, never for printing. */
  readonly changed: readonly ChangedSetting[];
  /** Files of the baseline's folder that the candidate has not, and that stay in force. */
  readonly kept: readonly string[];
  /** Those that are gone, as the candidate has the file with which their product begins. */
  readonly gone: readonly string[];
  /** What of the candidate belongs to a site. */
  readonly translations: readonly Translation[];
}

export interface ArmsOptions {
  readonly baseline: Baseline;
  readonly candidate: Layer;
  /** The patterns of `--accept`. */
  readonly accept?: readonly string[] | undefined;
}

/** The scenarios that the candidate changes, and all of its differences, also those that no scenario has. */
export interface Compared {
  readonly arms: readonly Arms[];
  readonly differences: readonly Difference[];
}

/** Throws NothingToTell if the candidate changes no scenario, and UsageError if there is nothing to compare. */
export function compareFiles(scenarios: readonly Scenario[], options: ArmsOptions): Compared {
  const present = scenarios.map((scenario) => ownFiles(profiled(scenario, options.baseline)));
  // Two folders may be whole copies of /etc. What differs there, and is in no scenario, is not judged.
  if (options.baseline.kind !== 'folder') assertPresent('--candidate', options.candidate, present);
  const all = underBoth(scenarios, options);
  const differences = differencesOf(all, options);
  const arms = all.filter(
    ({ settings, files }) => settings.length > 0 || isOrderedOtherwise(files),
  );
  if (arms.length > 0) return { arms, differences };
  throw whyNothingRuns(all, differences, options);
}

/** Each scenario under both configurations, whether the candidate changes it or not. */
export function underBoth(
  scenarios: readonly Scenario[],
  { baseline, candidate }: ArmsOptions,
): readonly Arms[] {
  const layer = baseline.kind === 'folder' ? baseline.layer : undefined;
  return allOrProblems(
    scenarios.map((scenario) => (): Arms => {
      const own = ownFiles(profiled(scenario, baseline));
      const { files, whole: _, changed, ...told } = showingChanges(own, { candidate, layer });
      const changes = changesBetween(files.baseline, files.candidate);
      const settings = shownSettings(changed);
      return { scenario, files, ...told, changes, settings, changed };
    }),
  );
}

/** The scenario under the baseline's profile, if that is one. */
export const profiled = (scenario: Scenario, baseline: Baseline): Scenario =>
  baseline.kind === 'profile' ? withProfile(scenario, baseline.name) : scenario;

interface Stacked extends Pick<Arms, 'files' | 'kept' | 'gone' | 'translations'> {
  readonly whole: readonly LayerFile[];
}

/** The baseline's files on top of a scenario's, and the candidate's on top of those. */
function stacked(
  own: Files,
  { candidate, layer }: { readonly candidate: Layer; readonly layer: Layer | undefined },
): Stacked {
  const both = { files: [...(layer?.files ?? []), ...candidate.files] };
  const older = tried(() => layer && translatedFor(own, '--baseline', layer, both));
  const newer = tried(() => translatedFor(own, '--candidate', candidate, layer));
  if ('problem' in older || 'problem' in newer) throw problemsOf([older, newer]);
  const theirs = layer === undefined ? [] : ofScenario(own, layer).files;
  const given = ofScenario(own, candidate).files;
  const whole = [...(older.value?.whole ?? []), ...newer.value.whole];
  const known = older.value && { ...older.value, whole: asWholeAs(whole, theirs) };
  const wanted = { ...newer.value, whole: asWholeAs(whole, given) };
  const bottom: Stack = { files: own, places: new Map() };
  const before =
    known === undefined ? bottom : put(known, { below: bottom, order: inReadingOrder(theirs) });
  const { stay, gone } = leftOut(theirs, given);
  const after = put(wanted, {
    below: withoutFiles(gone, before, own),
    order: inReadingOrder(given, stay),
  });
  return {
    files: { baseline: before.files, candidate: after.files },
    kept: stay.map(pathOf).filter((path) => after.files.get(after.places.get(path) ?? '') !== ''),
    gone: gone.map(pathOf),
    translations: wanted.translations,
    whole: wanted.whole,
  };
}

/**
 * Whether a file says all that a machine is told is asked once for both arms: one more line of a site, such as a port,
 * makes no other file of it.
 */
const asWholeAs = (
  whole: readonly LayerFile[],
  files: readonly LayerFile[],
): readonly LayerFile[] =>
  files.filter(
    ({ system, name, kind, text }) =>
      whole.some((one) => one.system === system && one.name === name) && kind.isWhole?.(name, text),
  );

const translatedFor = (
  own: Files,
  what: string,
  given: Layer,
  other: Pick<Layer, 'files'> | undefined,
): Translated => translated(what, ofScenario(own, given), (system) => filesOf(own, system), other);

/** Throws what no machine of these scenarios could have of a folder, whatever that is compared with. */
export function assertUsable(what: string, layer: Layer, scenarios: readonly Scenario[]): void {
  allOrProblems(scenarios.map(ownFiles).map((own) => () => translatedFor(own, what, layer, layer)));
}

const put = (
  { layer: { files }, whole }: Translated,
  { below, order }: { readonly below: Stack; readonly order: readonly LayerFile[] },
): Stack => onTop({ files, whole, order }, below);

const pathOf = ({ system, name }: LayerFile): string => `${system}/${name}`;

/** A scenario's files without those that make it what it is, of the kinds that a site says everything of. */
const withoutVariants = (own: Files, whole: readonly LayerFile[]): Files =>
  new Map(
    [...own].map(([path, text]) => {
      const [system = '', ...rest] = path.split('/');
      const name = rest.join('/');
      const isVariant = whole.some(
        ({ kind }) =>
          kind.system === system && kind.inFolder.test(name) && !kind.isWhole?.(name, text),
      );
      return [path, isVariant ? '' : text];
    }),
  );

/** A scenario that says itself what the candidate changes would never show it: then it is taken without that. */
function showingChanges(
  own: Files,
  layers: Parameters<typeof stacked>[1],
): Stacked & { readonly changed: readonly ChangedSetting[] } {
  const withChanges = (one: Stacked) => ({ ...one, changed: changedBetween(one.files) });
  const asItIs = withChanges(stacked(own, layers));
  const plain = withoutVariants(own, asItIs.whole);
  if (isDeepStrictEqual(plain, own)) return asItIs;
  const freed = withChanges(stacked(plain, layers));
  const shown = asItIs.changed.map(({ where }) => where);
  return freed.changed.some(({ where }) => !shown.includes(where)) ? freed : asItIs;
}

const changedBetween = ({ baseline, candidate }: Arms['files']): readonly ChangedSetting[] =>
  changedSettings(settingsIn(baseline), settingsIn(candidate)).filter(
    (one) => !isLeftToHarness(one),
  );

/** A layer's files for what a scenario has. */
const ofScenario = (own: Files, layer: Layer): Layer => ({
  ...layer,
  files: layer.files.filter(({ system }) => systemsOf(own).includes(system)),
});

/** Files of a system that is in no scenario would change nothing. */
function assertPresent(what: string, { files }: Layer, owns: readonly Files[]): void {
  const present = new Set(owns.flatMap(systemsOf));
  const absent = files.find(({ system }) => !present.has(system));
  if (absent === undefined) return;
  throw new UsageError(
    `${what}: ${absent.system}/${absent.name} is for ${absent.system}, and the scenarios have ${[...present].join(', ') || 'no configuration'}`,
    {
      hint: 'Choose others with --topology or --scenario; `blackstart list` shows which there are.',
    },
  );
}
