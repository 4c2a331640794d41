import type { Loss } from '../core/loss.ts';
import type { Blow } from '../core/schedule.ts';
import type { Target } from '../core/target.ts';
import type { Topology } from '../core/topology.ts';

/** The machine or service that is lost, and the affected systems. */
export interface Gone extends Loss {
  readonly systems: readonly string[];
}

type Way = Pick<Loss, 'how' | 'returns'>;

/** How each fault takes its target down. Faults that only degrade a target are not listed. */
const ways: Readonly<Record<string, Way>> = {
  kill: { how: 'dies', returns: 'anew' },
  stop: { how: 'leaves', returns: 'anew' },
  restart: { how: 'leaves', returns: 'anew' },
  reboot: { how: 'leaves', returns: 'anew' },
  pause: { how: 'silent', returns: 'as it was' },
  'power-cycle': { how: 'silent', returns: 'anew' },
  unplug: { how: 'silent', returns: 'as it was' },
};

/** Of the faults that have a prediction, those that affect every service, whichever the target names. */
const OF_MACHINES = ['reboot', 'power-cycle', 'unplug', 'partition'];

/**
 * What a fault takes down, if it affects one machine at a time. Undefined if no prediction is
 * possible.
 */
export function howGone({ fault, target }: Blow, { machines }: Topology): Gone | undefined {
  const way = wayOf(fault);
  const role = roleOf(target);
  if (way === undefined || role === undefined) return undefined;
  const service = lostService({ fault, target });
  const services = machines.flatMap((machine) => machine.services);
  const owners = services.filter(({ name }) => name === service).map(({ system }) => system);
  return {
    ...way,
    role,
    ...(service === undefined ? {} : { service }),
    systems: [...new Set(owners)],
  };
}

/** The one service that is lost; undefined if whole machines are. */
export const lostService = ({
  fault,
  target,
}: Pick<Blow, 'fault' | 'target'>): string | undefined =>
  OF_MACHINES.includes(fault.kind) ? undefined : target.service;

/** How a fault takes its targets down. */
export const wayOf = ({ kind, settings }: Blow['fault']): Way | undefined =>
  kind === 'partition' ? cutOff(settings) : ways[kind];

/** A machine that is isolated in both directions appears silent to the others. */
const cutOff = ({ shape, direction, clients }: Blow['fault']['settings']): Way | undefined =>
  shape === 'isolate' && direction === 'both' && clients !== 'with-targets'
    ? { how: 'silent', returns: 'as it was' }
    : undefined;

/** The role of the targeted machine. Undefined if the target selects several machines at once. */
export function roleOf({ selection, order }: Target): Loss['role'] | undefined {
  switch (selection.select) {
    case 'role':
      return selection.role;
    case 'machine':
      return 'any';
    case 'named':
      return selection.names.length === 1 || order.order === 'rolling' ? 'any' : undefined;
    case 'some':
      return selection.count === 1 || order.order === 'rolling' ? 'any' : undefined;
    case 'all':
    case 'minority':
    case 'majority':
      return order.order === 'rolling' ? 'any' : undefined;
    case 'primaries':
      return order.order === 'rolling' ? 'primary' : undefined;
    case 'replicas':
      return order.order === 'rolling' ? 'replica' : undefined;
  }
}
