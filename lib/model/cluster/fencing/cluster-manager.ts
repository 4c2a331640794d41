import { z } from 'zod';
import type { Fact } from '../../../history/format/values.ts';
import type { PlannedBmc } from './bmc.ts';

/** A service that starts resources on whichever machine it chooses, as Pacemaker does. */
export interface ClusterManager {
  /** What its cluster lacked within the last seconds. It does not wait for an answer. */
  lacks(): readonly string[];
  fenceDevices(): Promise<readonly FenceDevice[]>;
}

/** The name of the health check for fence devices. */
export const FENCE_DEVICES = 'fence-devices';

/** Added to the log of a container with SBD that has exited, because SBD may log only to syslog. */
export const HAS_SBD =
  'blackstart: this container has SBD, and may have exited for lack of a watchdog';

/** Matches `HAS_SBD`, and what SBD and Pacemaker log if they exit for lack of a watchdog. */
export const NO_WATCHDOG = new RegExp(
  `${HAS_SBD}|Cannot open watchdog device|isn't a valid watchdog-device|but SBD not active`,
);

export const WATCHDOG_GAP =
  'SBD needs a watchdog, which the machines lack. Test with fence_ipmilan and `bmcs` (docs/guides/fencing.md)';

/** A fence device that cannot work in a run, as a history records it. */
export interface FencingGap {
  /** A sentence with the remedy. */
  readonly fencingGap: string;
  readonly assumesWatchdog?: true;
}

/** A device in the configuration of a cluster. */
export interface FenceDevice {
  readonly id: string;
  readonly bmc?: Omit<PlannedBmc, 'address' | 'port'> & { readonly port: number | undefined };
  /** Why `init` cannot give it a working BMC. A message puts this after the device's id. */
  readonly problem?: string | undefined;
  /** What the user can do. Set if the problem exists only in a run, and not in production. */
  readonly remedy?: string;
  /** For IPMI: the machines that it may fence. */
  readonly targets?: readonly string[];
  /** Whether it uses no hardware: it or all fencing is disabled, or its agent switches nothing. */
  readonly isIdle?: boolean;
  /** Set for diskless SBD: the other nodes only wait, and then assume that a node has reset itself. */
  readonly assumesWatchdog?: true;
}

const names = z.array(z.string());

const resourceSchema = z.object({
  id: z.string(),
  role: z.string(),
  on: names,
  isWanted: z.boolean(),
  isFailed: z.boolean(),
  isBlocked: z.boolean(),
});

/** A cluster, as its coordinator sees it. */
export const viewSchema = z.object({
  online: names,
  unclean: names,
  failedStarts: names,
  resources: z.array(resourceSchema),
  isSettled: z.boolean(),
});

export type ManagerView = z.infer<typeof viewSchema>;
type Resource = z.infer<typeof resourceSchema>;
type Facts = Readonly<Record<string, Fact>>;

/** Converts a view to the facts of an observation. */
export function viewState({
  online,
  unclean,
  failedStarts,
  resources,
  isSettled,
}: ManagerView): Facts {
  // The instances of a clone share one id. Constraints may keep some of them from running.
  const byId = [...Map.groupBy(resources, ({ id }) => id.replace(/:\d+$/, ''))];
  const those = (are: (instances: readonly Resource[]) => boolean): string =>
    byId
      .filter(([, instances]) => are(instances))
      .map(([id]) => id)
      .join(', ');
  const runs = byId
    .map(([id, instances]) => [id, instances.flatMap(placesOf).toSorted().join(' ')])
    .filter(([, places]) => places !== '')
    .map(([id, places]) => `${id} on ${places}`);
  return {
    online: online.length,
    unclean: unclean.join(', '),
    settled: isSettled,
    runs: runs.join(', '),
    banned: failedStarts.join(', '),
    stopped: those((all) => all.every(({ isWanted, on }) => isWanted && on.length === 0)),
    failed: those((all) => all.some(({ isFailed }) => isFailed)),
    blocked: those((all) => all.some(({ isBlocked }) => isBlocked)),
  };
}

const placesOf = ({ on, role }: Resource): readonly string[] =>
  on.map((node) => (role === 'Promoted' ? `${node} (promoted)` : node));

/** What a cluster with these facts lacks for full redundancy. A resource may run on any node. */
export const viewLacks = (
  { online, settled, ...state }: Facts,
  nodes: number,
): readonly string[] => [
  ...(online === nodes ? [] : [`${online} of ${nodes} online`]),
  ...['unclean', 'stopped', 'failed', 'blocked', 'banned'].flatMap((word) =>
    state[word] ? `${word}: ${state[word]}` : [],
  ),
  ...(settled ? [] : ['a change is under way']),
];
