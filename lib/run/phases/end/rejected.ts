import type { DownService, Unhealthy } from '../../../history/format/run-events.ts';
import type { HistoryEvent } from '../../../history/history.ts';
import { ATTACHED_SYSTEM as OTHERS } from '../../../model/cluster/attached-project.ts';
import type { Service } from '../../../model/cluster/service.ts';

/** What decides whether a service may stay down because of a damaged file. */
export interface DamagedCluster {
  readonly damaged: ReadonlySet<string>;
  readonly expectedServices: ReadonlyMap<Service, unknown>;
}

/** Tracks the services with a damaged file. A machine whose data is erased has none. */
export function noteDamage(event: HistoryEvent, damaged: Set<string>): void {
  if (event.type === 'injected')
    for (const path of event.proofs.flatMap((one) => one.damaged?.services ?? []))
      damaged.add(path);
  if (event.type !== 'injection') return;
  const { fault, settings, machines } = event;
  const isErased = fault === 'disk-wipe' || (fault === 'replace' && settings['disk'] === 'empty');
  for (const path of isErased && !('device' in settings) ? damaged : [])
    if (machines.some((name) => path.startsWith(`${name}/`))) damaged.delete(path);
}

/**
 * Marks a service that is down as rejected, if a file of its node was damaged. A node is the
 * services of one system on one machine. Those outside all systems have nothing in common.
 */
export function rejectionOf(
  service: Service,
  cluster: DamagedCluster | undefined,
): Pick<DownService, 'rejectedBy'> | undefined {
  const { machine, system } = service;
  const isOfNode = (one: Service): boolean =>
    one === service || (system !== OTHERS && one.machine === machine && one.system === system);
  const isDamaged = cluster?.expectedServices
    .keys()
    .some((one) => isOfNode(one) && cluster.damaged.has(`${machine}/${one.name}`));
  return isDamaged ? { rejectedBy: system } : undefined;
}

/** Whether a cluster has rejected a node, and has recovered in all other ways. */
export const lacksOnlyRejected = ({
  down,
  unhealthy,
}: {
  readonly down: readonly DownService[];
  readonly unhealthy: readonly Unhealthy[];
}): boolean =>
  down.length > 0 &&
  down.every(({ rejectedBy }) => rejectedBy) &&
  unhealthy.every(({ lacks }) => lacks);
