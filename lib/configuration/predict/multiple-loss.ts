import type { Injection } from '../../core/model/schedule.ts';
import type { Selection } from '../../core/model/target.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { MultiNodeLoss } from '../../core/product/loss.ts';
import { lossModeOf, lostService } from './single-loss.ts';

/**
 * What a system loses if a fault affects several machines at once. Undefined if it may lose
 * nothing.
 */
export function multipleLossOf(
  { fault, target }: Injection,
  { machines }: Topology,
  system: string,
): MultiNodeLoss | undefined {
  const way = lossModeOf(fault);
  const { selection, order, system: among } = target;
  const service = lostService({ fault, target });
  if (way === undefined || order.order !== 'together') return undefined;
  const has = (name: string, only?: string) =>
    machines
      .filter(({ services }) =>
        services.some((one) => one.system === name && (only === undefined || one.name === only)),
      )
      .map((machine) => machine.name);
  const selectable = machines
    .filter(({ services }) => services.some(({ name }) => name === (target.service ?? name)))
    .map(({ name }) => name);
  const own = has(system, service).filter((name) => selectable.includes(name));
  const candidates = among === undefined ? machines.map(({ name }) => name) : has(among);
  const count = minimumHit(selection, own, candidates);
  if (count === 0) return undefined;
  return { ...way, count, ...(service === undefined ? {} : { service }) };
}

/**
 * The minimum number of the system's machines that are hit: assumes that other machines are
 * selected first.
 */
function minimumHit(
  selection: Selection,
  own: readonly string[],
  candidates: readonly string[],
): number {
  if (selection.select === 'named') {
    return own.filter((name) => selection.names.includes(name)).length;
  }
  const others = candidates.filter((name) => !own.includes(name)).length;
  return Math.max(0, hitBy(selection, candidates.length) - others);
}

function hitBy(selection: Selection, machines: number): number {
  switch (selection.select) {
    case 'all':
      return machines;
    case 'majority':
      return Math.floor(machines / 2) + 1;
    case 'minority':
      return Math.ceil(machines / 2) - 1;
    case 'some':
      return selection.count;
    // The number of machines with a role is not known in advance.
    default:
      return 0;
  }
}
