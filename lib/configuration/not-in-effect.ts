import type { Texts } from '../core/found-setting.ts';
import type { EffectiveSettings } from '../core/history.ts';
import { shortLine } from '../core/short-line.ts';
import { productNamed } from '../systems/index.ts';
import {
  type ChangedSetting,
  keyOf,
  ownDefaults,
  saidFor,
  settingsIn,
  shownSettings,
} from './settings-in.ts';

export type NotInEffect = Pick<EffectiveSettings, 'asInFiles' | 'others'>;

/**
 * Finds settings whose value in the running system differs from the files: clamped or overridden.
 *
 * @param files the user's files, by name in the system's folder
 * @param told the settings that the running product reports, in the same file format
 */
export function notInEffect(system: string, files: Texts, told: Texts): NotInEffect {
  const said = settingsIn(ofSystem(system, files));
  const theirs = ownedIn(system, files);
  const foretells = productNamed(system)?.effective?.foretells;
  const compared = [...settingsIn(ofSystem(system, told))].flatMap(
    ([where, after]): readonly ChangedSetting[] => {
      if (theirs.has(where)) return [];
      const before = saidFor(where, said);
      if (before !== undefined) return [{ where, before, after }];
      const known = isForetelling(foretells, where) ? saidFor(where, ownDefaults()) : undefined;
      return known === undefined ? [] : [{ where, before: known, after, byDefault: 'before' }];
    },
  );
  const others = compared.filter(({ before = '', after = '' }) => !isSame(before, after));
  return {
    asInFiles: compared.filter((one) => !others.includes(one) && !one.byDefault).length,
    others: shownSettings(others).map(({ where, before = '', after = '', byDefault }) => ({
      setting: where,
      inFiles: shortLine(before),
      effective: shortLine(after),
      ...(byDefault === undefined ? {} : { byDefault: true as const }),
    })),
  };
}

const ofSystem = (system: string, texts: Texts): Texts =>
  new Map([...texts].map(([name, text]) => [`${system}/${name}`, text]));

/** The settings that the harness manages. Its startup options override the files. */
function ownedIn(system: string, texts: Texts): ReadonlySet<string> {
  const kinds = productNamed(system)?.files ?? [];
  return new Set(
    kinds.flatMap(({ program, read, owned }) =>
      read(texts)
        .settings.filter((setting) => (owned(setting) ?? { isLimit: true }).isLimit !== true)
        .map((setting) => keyOf(program, setting)),
    ),
  );
}

const isForetelling = (foretells: RegExp | undefined, where: string): boolean =>
  foretells?.test(where.split(': ').at(-1) ?? where) === true;

/** Compares two normalized values. A file may give an enum value by its number. */
const isSame = (inFiles: string, effective: string): boolean =>
  inFiles.toLowerCase() === effective.toLowerCase() ||
  (/^\d+$/.test(inFiles) && /^[a-z_-]+$/i.test(effective));
