import { fileKinds } from '../configuration/file-kinds.ts';
import type { ChangedSetting } from '../configuration/settings-in.ts';

/**
 * Whether this is a host-specific setting, such as a listen address, that only one of the two
 * configurations sets. The harness supplies the value, so runs are the same under both.
 */
export function isLeftToHarness({ where, before, after, byDefault }: ChangedSetting): boolean {
  const isSaidByBoth = before !== undefined && after !== undefined && byDefault === undefined;
  if (isSaidByBoth) return false;
  const [program = '', ...rest] = where.split(': ');
  const kind = fileKinds().find((one) => one.program === program);
  // In other file formats, these values must be in the file for it to work.
  if (kind?.settingsAreLines !== true) return false;
  const name = rest.at(-1) ?? '';
  const value = (byDefault === 'before' ? after : before) ?? after ?? '';
  const owned = kind.owned({
    ...{ file: '', line: 0, section: rest.slice(0, -1).join(': ') },
    ...{ written: name, name, value },
  });
  return owned !== undefined && owned.isLimit !== true;
}
