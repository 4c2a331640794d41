import { seconds } from '../../core/duration.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import type { PacemakerOptions, Stack } from './options.ts';
import { assertNodes, siteIn } from './site.ts';
import { clusterTexts, siteFolders } from './site-folders.ts';

/**
 * Resolves the options. The operator's files determine the number of nodes, and whether there is a
 * quorum device.
 */
export function stackOf({ config, overlays = [], ...options }: PacemakerOptions): Stack {
  const given = [...(config === undefined ? [] : [config]), ...overlays].flatMap(siteFolders);
  const site = siteIn(clusterTexts(given));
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
