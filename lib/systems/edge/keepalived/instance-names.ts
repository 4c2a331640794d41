import type { ChangedLine } from '../../../core/product/file-kind.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';

const HEADER = /^(\s*vrrp_instance\s+)"?([^\s"{]+)"?/;

/**
 * Renames the user's VRRP instances to the scenario's names, in order. Names often contain
 * host-specific numbers, and under a different name every setting would count as changed. Modifies
 * `lines`.
 */
export function renameInstances(
  lines: string[],
  settings: readonly ParsedSetting[],
  ours: readonly string[],
): readonly ChangedLine[] {
  const headers = lines.flatMap((text, index) => {
    const name = HEADER.exec(text)?.[2];
    return name === undefined ? [] : [{ index, name }];
  });
  const theirs = headers.map(({ name }) => name);
  const names = new Map(
    theirs.flatMap((name, index) => {
      // An instance beyond the number of virtual IPs in a run gets a generic name.
      const own = ours[index] ?? `other-${index + 1}`;
      return theirs.includes(own) ? [] : [[name, own] as const];
    }),
  );
  for (const { index } of headers) {
    lines[index] = (lines[index] ?? '').replace(
      HEADER,
      (_, before: string, name: string) => `${before}${names.get(name) ?? name}`,
    );
  }
  for (const { section, line } of settings) {
    if (!/^vrrp_sync_group \S+ \/ group$/.test(section)) continue;
    lines[line - 1] = (lines[line - 1] ?? '').replaceAll(
      /[^\s"{}]+/g,
      (word) => names.get(word) ?? word,
    );
  }
  return headers.flatMap(({ index, name }) => {
    const becomes = names.get(name);
    return becomes === undefined
      ? []
      : [{ line: index + 1, key: 'vrrp_instance', value: name, becomes }];
  });
}
