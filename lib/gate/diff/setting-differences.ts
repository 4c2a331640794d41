import { folderOfSetting, HARMLESS, isHarmless } from '../../configuration/changes/difference.ts';
import { describeChange } from '../../configuration/changes/format-change.ts';
import {
  type ChangedSetting,
  changedSettings,
  forAnyMachine,
  isNotUnderstood,
  keyOf,
  maskedSettings,
  notUnderstoodKey,
  settingsIn,
} from '../../configuration/changes/settings.ts';
import { fileKinds, type KnownFile } from '../../configuration/file-kinds.ts';
import { type Files, filesOf, systemsOf } from '../../configuration/files.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Difference } from '../../core/user-files/difference.ts';
import type { ParsedSetting } from '../../model/product/parsed-setting.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { namesSetting } from './accept.ts';
import type { Arm, Arms } from './arms.ts';
import { whyUntestable } from './untestable-settings.ts';
import type { Written, WrittenPair } from './user-files.ts';

type Judged = Pick<Difference, 'status' | 'reason'>;

/** The parts of `Arms` that determine which changes the runs exercise. */
type Exercising = Pick<Arms, 'scenario' | 'files' | 'changed'>;

/**
 * Every setting whose value differs in the user's own files. It is exercised only if the files of a
 * run change the same setting to the same value. A change that the translation drops or rewrites is
 * therefore not judged.
 */
export function settingDifferences(
  pair: WrittenPair,
  arms: readonly Exercising[],
): readonly Difference[] {
  const places = new Map([
    ...placesIn(withoutLines(pair), pair.after.files),
    ...placesIn(pair.after, pair.before.files),
  ]);
  const changed = changedSettings(settingsIn(pair.before.files), settingsIn(pair.after.files));
  const runs = arms.map(({ scenario, changed: inRun }) => ({
    name: scenario.name,
    exercised: exercisedAmong(
      changed,
      inRun.filter(({ where }) => !isOverriddenBy(scenario, where)),
    ),
  }));
  return maskedSettings(changed).map((shown, index) => {
    const setting = changed[index] ?? shown;
    const [program = '', ...rest] = shown.where.split(': ');
    const { kind, ...place } = places.get(setting.where) ?? { file: [program, ...rest].join('/') };
    const names = runs.filter(({ exercised }) => exercised.has(setting)).map(({ name }) => name);
    const judged = judge(setting, kind, names);
    if (isNotUnderstood(setting))
      return { ...place, change: 'a line that cannot be parsed', ...judged };
    return { ...place, setting: rest.join(': '), change: describeChange(shown), ...judged };
  });
}

/**
 * One difference for each program whose rules or servers are the same, but in a different order.
 */
export function orderDifferences(
  { before, after }: WrittenPair,
  arms: readonly Exercising[],
): readonly Difference[] {
  return kindsIn(after.files)
    .filter((kind) => isReordered(kind, before.files, after.files))
    .map((kind) => {
      const [path = kind.program] = [...after.files]
        .filter(([one, text]) => isOfKind(kind, one) && before.files.get(one) !== text)
        .map(([one]) => one);
      const names = arms
        .filter(({ files }) => isReordered(kind, files.baseline, files.candidate))
        .map(({ scenario }) => scenario.name);
      const file = after.originOf(path, 1)?.file ?? path;
      return { file, change: 'lines in a different order', ...exercisedBy(names) };
    });
}

export const isOfKind = ({ system, inFolder }: KnownFile, path: string): boolean =>
  path.startsWith(`${system}/`) && inFolder.test(path.slice(system.length + 1));

const kindsIn = (files: Files): readonly KnownFile[] =>
  fileKinds().filter(({ system }) => systemsOf(files).includes(system));

function judge(
  setting: ChangedSetting,
  kind: KnownFile | undefined,
  scenarios: readonly string[],
): Judged {
  const name = setting.where.split(': ').at(-1) ?? '';
  if (kind !== undefined && isHarmless(kind, name, [setting.before, setting.after])) {
    const [old, now] = [setting.before, setting.after].map((one) => folderOfSetting(name, one));
    return now === undefined || now === old
      ? { status: 'harmless', reason: HARMLESS }
      : { status: 'not judged', reason: `no run shows that your servers can write to ${now}` };
  }
  const why = whyUntestable(setting);
  if (why !== undefined)
    return { status: 'not judged', reason: `runs cannot test it, because ${why}` };
  return exercisedBy(scenarios);
}

const exercisedBy = (scenarios: readonly string[]): Judged =>
  scenarios.length === 0
    ? { status: 'not judged', reason: 'no run tests this change' }
    : { status: 'exercised', reason: `by the runs of ${shortList([...new Set(scenarios)])}` };

interface Place extends Pick<Difference, 'file' | 'line'> {
  readonly kind?: KnownFile;
}

/**
 * The baseline without line numbers. A setting that the candidate lacks is located by its file
 * only.
 */
const withoutLines = ({ before, after }: WrittenPair): Written => ({
  files: before.files,
  originOf: (path, line) => {
    const origin = before.originOf(path, line) ?? after.originOf(path, 1);
    return origin && { file: origin.file };
  },
});

/**
 * The lines that set each setting, by `ChangedSetting.where`. Lines with a value that `other` lacks
 * come last.
 */
function placesIn(
  { files, originOf }: Written,
  other: Files,
): readonly (readonly [string, Place])[] {
  return kindsIn(files).flatMap((kind) => {
    const { settings, notUnderstood } = kind.read(filesOf(files, kind.system));
    const textOf = (one: ParsedSetting): string => `${keyOf(kind.program, one)} ${one.value}`;
    const known = new Set(kind.read(filesOf(other, kind.system)).settings.map(textOf));
    const isNew = (one: ParsedSetting): number => Number(!known.has(textOf(one)));
    const placeOf = ({ file, line }: { file: string; line: number }): Place => {
      const path = `${kind.system}/${file}`;
      return { kind, ...(originOf(path, line) ?? { file: `${path} of the scenario` }) };
    };
    return [
      ...settings
        .toSorted((one, next) => isNew(one) - isNew(next))
        .map((one) => [forAnyMachine(keyOf(kind.program, one)), placeOf(one)] as const),
      ...notUnderstood.map((one) => [notUnderstoodKey(kind.program, one), placeOf(one)] as const),
    ];
  });
}

/**
 * The user's changes that also appear in the files of a run: the same setting, changed in the same way.
 *
 * @param inRun the changes between the two translated configurations of one scenario
 */
function exercisedAmong(
  changes: readonly ChangedSetting[],
  inRun: readonly ChangedSetting[],
): ReadonlySet<ChangedSetting> {
  const [own, run] = [Map.groupBy(changes, comparedKey), Map.groupBy(inRun, comparedKey)];
  return new Set(
    changes.filter((change) => {
      const sameAmong = (all: typeof own): number =>
        (all.get(comparedKey(change)) ?? []).filter((other) => isSameChange(change, other)).length;
      // If sections are renamed, the run must have the change as often as the user made it.
      return sameAmong(run) >= (hasRenamedSections(change) ? sameAmong(own) : 1);
    }),
  );
}

/** Whether an option of the scenario's topology replaces a setting, whatever the files say. */
export const isOverriddenBy = ({ topology }: Scenario, setting: string): boolean =>
  topology.machines
    .flatMap(({ services }) => services.flatMap(({ config }) => config?.overridden ?? []))
    .some((pattern) => namesSetting(pattern, setting));

const hasRenamedSections = ({ where }: ChangedSetting): boolean =>
  fileKinds().some(
    ({ program, renamesSections }) => renamesSections && where.startsWith(`${program}: `),
  );

function comparedKey(change: ChangedSetting): string {
  const parts = change.where.split(': ');
  const key = hasRenamedSections(change) ? [parts[0], parts.at(-1)] : parts;
  // A proxy's servers are renamed after the machines of a run, so the name is ignored in `server a
  // backup`, and in `server a` with its address.
  const isAddress = /:\d+$/.test(change.after ?? change.before ?? '');
  return key.join(': ').replace(isAddress ? /: server \S+$/ : /: server \S+ /, ': server ');
}

/** A flag without a value was set or removed. */
const NO_EDIT = JSON.stringify(['', '']);

/** The same new value, or the same words replaced in a value whose other words were translated. */
const isSameChange = (one: ChangedSetting, other: ChangedSetting): boolean =>
  one.after === other.after || (editOf(one) === editOf(other) && editOf(one) !== NO_EDIT);

/** Both values without their common leading and trailing words. */
function editOf({ before = '', after = '' }: ChangedSetting): string {
  const [was, is] = [before.split(/([^\w.])/), after.split(/([^\w.])/)];
  while (was.length > 0 && was[0] === is[0]) for (const words of [was, is]) words.shift();
  while (was.length > 0 && was.at(-1) === is.at(-1)) for (const words of [was, is]) words.pop();
  return JSON.stringify([was.join('').trim(), is.join('').trim()]);
}

/** Whether the files differ in the order of lines for which the order matters to their product. */
export const hasDifferentOrder = ({ baseline, candidate }: Readonly<Record<Arm, Files>>): boolean =>
  fileKinds()
    .filter(({ settingsAreComplete }) => settingsAreComplete !== true)
    .some((kind) => orderIn(kind, baseline).join('\n') !== orderIn(kind, candidate).join('\n'));

/**
 * Whether the lines that both configurations share are in a different order, whatever else differs.
 */
function isReordered(kind: KnownFile, before: Files, after: Files): boolean {
  if (kind.settingsAreComplete === true) return false;
  const [was, is] = [orderIn(kind, before), orderIn(kind, after)];
  const common = new Set(was).intersection(new Set(is));
  const sequence = (lines: readonly string[]): string =>
    [...new Set(lines)].filter((line) => common.has(line)).join('\n');
  return sequence(was) !== sequence(is);
}

function orderIn({ system, read, inOrder }: KnownFile, files: Files): readonly string[] {
  const texts = filesOf(files, system);
  return (
    inOrder?.(texts) ??
    read(texts)
      .settings.filter(({ adds }) => adds)
      .map(({ section, name, value }) => `${section}: ${name} ${value}`)
  );
}
