import type { Caveat } from '../../../../core/product/caveat.ts';
import type { CaveatContext } from '../../../../core/product/file-kind.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../../core/product/parsed-setting.ts';
import { readGaleraServer } from '../server-settings.ts';

const NAME = 'wsrep_provider';

/** Warns if a change removes wsrep_provider from all files. MariaDB has no provider by default. */
export function removedProvider(
  settings: readonly ParsedSetting[],
  texts: ConfigTexts,
  { before = new Map() }: CaveatContext,
): readonly Caveat[] {
  const was = lastOf(readGaleraServer(before).settings, NAME);
  const isLost = was !== undefined && lastOf(settings, NAME) === undefined;
  if (!isLost || /^none$/i.test(was.value) || !texts.has(was.file)) return [];
  // The setting may be in a part that could not be parsed, such as a group without its closing
  // bracket.
  if (readGaleraServer(texts).notUnderstood.length > 0) return [];
  const words = `no file sets ${NAME} any more: the server joins no cluster and replicates nothing`;
  return [{ setting: { ...was, line: 1 }, words }];
}
