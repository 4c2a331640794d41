import type { ChangedLine, FileKind, TranslatedFile } from '../../../core/product/file-kind.ts';
import type { ConfigTexts, ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { optionWords, readMemcachedFiles, SYSCONFIG_LINE } from './parse.ts';

/**
 * Converts Red Hat's format to Debian's, which the machines of a run read. Host-specific options
 * are taken out of a line in any spelling (`-p 11212`, `-p11212`, `--port=11212`). The other
 * options in the line stay.
 */
export function translateOptions(
  text: string,
  own: ConfigTexts,
  hostSpecific: FileKind['owned'],
): TranslatedFile {
  const { settings } = readMemcachedFiles(new Map([['memcached.conf', text]]));
  const builtIn = new Map(
    readMemcachedFiles(own).settings.map(
      (setting) => [hostSpecific(setting)?.key, setting] as const,
    ),
  );
  const changed: ChangedLine[] = [];
  const translated = (setting: ParsedSetting): readonly string[] => {
    const owned = hostSpecific(setting);
    const ours = owned && builtIn.get(owned.key);
    if (owned === undefined || ours?.value === owned.value) return [optionWords(setting)];
    changed.push({ ...owned, line: setting.line, ...(ours && { becomes: ours.value }) });
    return ours === undefined ? [] : [optionWords(ours)];
  };
  const lines = text.split('\n').map((line, index) => {
    const options = settings.filter((one) => one.line === index + 1);
    return SYSCONFIG_LINE.test(line) || options.some((one) => hostSpecific(one) !== undefined)
      ? options.flatMap(translated).join(' ')
      : line;
  });
  return { text: lines.join('\n'), changed, missing: [] };
}
