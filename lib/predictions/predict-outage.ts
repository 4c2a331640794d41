import { UsageError } from '../core/errors.ts';
import type { Blow } from '../core/schedule.ts';
import type { Topology } from '../core/topology.ts';
import type { Workload } from '../core/workload.ts';
import { productNamed } from '../systems/index.ts';
import { howGone } from './how-gone.ts';
import { type OwnedPrediction, predictBlow } from './predict-blow.ts';

/**
 * Like `predictBlow`, but falls back to the clients' settings. Undefined if the files cannot be
 * read.
 */
export const predictOutage: typeof predictBlow = (of, layersOf) =>
  unlessUnreadable(() => predictBlow(of, layersOf)) ??
  byClients(of.blow, of.workload, of.scenario.topology);

function byClients(
  blow: Blow,
  workload: Workload,
  topology: Topology,
): OwnedPrediction | undefined {
  const { system } = workload;
  const gone = blow.target.order.order === 'together' ? howGone(blow, topology) : undefined;
  const found = gone && productNamed(system)?.recovery?.ofClients?.(gone, topology, workload);
  return found && found.minMs <= blow.fault.lastsMs ? { ...found, system } : undefined;
}

/** Ignores a value that a formula cannot read. The product reports it at startup. */
function unlessUnreadable<T>(predict: () => T): T | undefined {
  try {
    return predict();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
