import type { Loss } from '../core/loss.ts';
import type { Blow } from '../core/schedule.ts';
import type { Target } from '../core/target.ts';
import type { Topology } from '../core/topology.ts';

/** What is gone, and whose that is. */
export interface Gone extends Loss {
  readonly systems: readonly string[];
}

type Way = Pick<Loss, 'how' | 'returns'>;

/** How a fault lets what it befalls go; nothing of those that only harm it. */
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

/** What is lost, where it is one machine alone; undefined where nothing is that could be predicted. */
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

/** How a fault lets all go whom it befalls. */
export const wayOf = ({ kind, settings }: Blow['fault']): Way | undefined =>
  kind === 'partition' ? cutOff(settings) : ways[kind];

/** A machine that all others are cut from, both ways, is silent to them. */
const cutOff = ({ shape, direction, clients }: Blow['fault']['settings']): Way | undefined =>
  shape === 'isolate' && direction === 'both' && clients !== 'with-targets'
    ? { how: 'silent', returns: 'as it was' }
    : undefined;

/** Which role the one machine has that a target meets at a time; undefined where it meets several. */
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
