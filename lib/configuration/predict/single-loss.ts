import type { Loss } from '../../model/product/loss.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import type { Target } from '../../model/scenario/target.ts';
import type { Topology } from '../../model/scenario/topology.ts';

/** The machine or service that is lost, and the affected systems. */
export interface SingleLoss extends Loss {
  readonly systems: readonly string[];
}

type LossMode = Pick<Loss, 'how' | 'returns'>;

/** How each fault takes its target down. Faults that only degrade a target are not listed. */
const lossModes: Readonly<Record<string, LossMode>> = {
  kill: { how: 'dies', returns: 'anew' },
  stop: { how: 'leaves', returns: 'anew' },
  restart: { how: 'leaves', returns: 'anew' },
  reboot: { how: 'leaves', returns: 'anew' },
  pause: { how: 'silent', returns: 'as it was' },
  'power-cycle': { how: 'silent', returns: 'anew' },
  unplug: { how: 'silent', returns: 'as it was' },
};

/** Of the faults that have a prediction, those that affect every service, whichever the target names. */
const MACHINE_WIDE_FAULTS = ['reboot', 'power-cycle', 'unplug', 'partition'];

/**
 * What a fault takes down, if it affects one machine at a time. Undefined if no prediction is
 * possible.
 */
export function singleLossOf(
  { fault, target }: Injection,
  { machines }: Topology,
): SingleLoss | undefined {
  const way = lossModeOf(fault);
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
}: Pick<Injection, 'fault' | 'target'>): string | undefined =>
  MACHINE_WIDE_FAULTS.includes(fault.kind) ? undefined : target.service;

/** How a fault takes its targets down. */
export function lossModeOf({ kind, settings }: Injection['fault']): LossMode | undefined {
  if ('program' in settings) return undefined;
  return kind === 'partition' ? isolationMode(settings) : lossModes[kind];
}

/** A machine that is isolated in both directions appears silent to the others. */
const isolationMode = ({
  shape,
  direction,
  clients,
}: Injection['fault']['settings']): LossMode | undefined =>
  shape === 'isolate' && direction === 'both' && clients !== 'with-targets'
    ? { how: 'silent', returns: 'as it was' }
    : undefined;

/** The role of the targeted machine. Undefined if the target selects several machines at once. */
export function roleOf({ selection, order }: Target): Loss['role'] | undefined {
  switch (selection.select) {
    case 'role':
      return selection.role === 'serving' ? 'any' : selection.role;
    case 'machine':
    case 'event':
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
