import { statSync } from 'node:fs';
import { configTexts } from '../../core/config-texts.ts';
import { UsageError } from '../../core/errors.ts';
import type { Texts } from '../../core/found-setting.ts';
import { shortList } from '../../core/short-list.ts';
import { CIB_FILE, nameOfWhole, readCib } from './read-cib.ts';
import { COROSYNC_FILE, readCorosync } from './read-corosync.ts';

/**
 * Refuses a folder of which a node would not read what its author means: ours would be tested in its place.
 *
 * @throws UsageError with all that is wrong
 */
export function assertRead(folder: string): void {
  const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true;
  const problems = isFolder ? problemsIn(configTexts(folder)) : ['it is no folder'];
  if (problems.length === 0) return;
  throw new UsageError(`pacemaker config ${folder}: ${problems.join('; ')}`, {
    hint: 'It holds corosync.conf, and what `cibadmin --query > cib.xml` or `crm configure show > cib.crm` makes.',
  });
}

function problemsIn(texts: Texts): readonly string[] {
  const names = [...texts.keys()];
  const misnamed = [...texts].flatMap(([name, text]) => {
    const wanted = /^\s*totem\s*\{/m.test(text) ? COROSYNC_FILE : nameOfWhole(text);
    const isOldCopy = texts.has(wanted ?? '') && !CIB_FILE.test(name);
    return wanted === undefined || wanted === name || isOldCopy
      ? []
      : `${name} must be called ${wanted}`;
  });
  const isRead = names.some(
    (name) => name === COROSYNC_FILE || CIB_FILE.test(name) || name.startsWith('ocf/'),
  );
  const lines = [readCorosync, readCib].flatMap((read) => read(texts).notUnderstood);
  return [
    ...misnamed,
    ...(isRead || misnamed.length > 0
      ? []
      : [`expected corosync.conf, cib.xml or *.crm, found ${shortList(names, 5) || 'nothing'}`]),
    ...[...Map.groupBy(lines, ({ file, why }) => `${file}: ${why}`)].map(
      ([what, same]) =>
        `${what} (line ${shortList(
          same.map(({ line }) => `${line}`),
          5,
        )})`,
    ),
  ];
}
