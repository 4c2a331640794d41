import { configTexts } from '../../core/config-texts.ts';
import { seconds } from '../../core/duration.ts';
import { UsageError } from '../../core/errors.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import { shortList } from '../../core/short-list.ts';
import type { PacemakerOptions, Stack } from './options.ts';
import { CIB_FILE } from './read-cib.ts';
import { COROSYNC_FILE } from './read-corosync.ts';
import { assertNodes, siteIn } from './site.ts';

/** What is to be built. An operator's files say how many nodes there are, and whether a quorum device is. */
export function stackOf({ config, overlays = [], ...options }: PacemakerOptions): Stack {
  const given = [...(config === undefined ? [] : [config]), ...overlays];
  for (const folder of given) assertRead(folder);
  const site = siteIn(configTexts(given));
  const {
    nodes = site.nodes || 2,
    service = 'web',
    storage = service === 'database' ? 'disk' : undefined,
    quorumDevice = site.quorumDevice,
    switchTakes = seconds(1),
    rebootTakes = seconds(3),
  } = options;
  assertNodes(nodes);
  const ours = [
    ...(nodes > 2 ? ['majority'] : []),
    ...(quorumDevice ? ['quorum-device'] : []),
    ...(service === 'web' ? [] : [service]),
  ].map((name) => fixtureFolder(`variants/pacemaker-${name}`));
  return {
    nodes,
    service,
    storage,
    quorumDevice,
    switchTakes,
    rebootTakes,
    overlays: [...ours, ...given],
  };
}

/** A CIB by another name would be passed over, and ours tested in its place. */
function assertRead(folder: string): void {
  const texts = [...configTexts(folder)];
  const isRead = (name: string) =>
    name === COROSYNC_FILE || CIB_FILE.test(name) || name.startsWith('ocf/');
  const unread = texts.filter(([name]) => !isRead(name));
  const misnamed = unread.filter(([, text]) => /<crm_config|^primitive |^totem\s*\{/m.test(text));
  if (misnamed.length === 0 && unread.length < texts.length) return;
  const found =
    shortList(
      (misnamed.length > 0 ? misnamed : unread).map(([name]) => name),
      5,
    ) || 'nothing';
  throw new UsageError(
    `pacemaker config: expected corosync.conf, cib.xml or cib.crm in ${folder}, found ${found}`,
    {
      hint: 'Call the files so, and take old copies out. `cibadmin --query > cib.xml` or `crm configure show > cib.crm` makes one.',
    },
  );
}
