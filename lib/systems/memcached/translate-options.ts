import type { ChangedLine, FileKind, ForAll } from '../../core/file-kind.ts';
import type { FoundSetting, Texts } from '../../core/found-setting.ts';
import { optionWords, readMemcachedFiles, SYSCONFIG_LINE } from './read-options.ts';

/**
 * Converts Red Hat's format to Debian's, which the machines of a run read. Host-specific options
 * are taken out of a line in any spelling (`-p 11212`, `-p11212`, `--port=11212`). The other
 * options in the line stay.
 */
export function translateOptions(text: string, own: Texts, ofSite: FileKind['owned']): ForAll {
  const { settings } = readMemcachedFiles(new Map([['memcached.conf', text]]));
  const meant = new Map(
    readMemcachedFiles(own).settings.map((setting) => [ofSite(setting)?.key, setting] as const),
  );
  const changed: ChangedLine[] = [];
  const translated = (setting: FoundSetting): readonly string[] => {
    const site = ofSite(setting);
    const ours = site && meant.get(site.key);
    if (site === undefined || ours?.value === site.value) return [optionWords(setting)];
    changed.push({ ...site, line: setting.line, ...(ours && { becomes: ours.value }) });
    return ours === undefined ? [] : [optionWords(ours)];
  };
  const lines = text.split('\n').map((line, index) => {
    const options = settings.filter((one) => one.line === index + 1);
    return SYSCONFIG_LINE.test(line) || options.some((one) => ofSite(one) !== undefined)
      ? options.flatMap(translated).join(' ')
      : line;
  });
  return { text: lines.join('\n'), changed, missing: [] };
}
