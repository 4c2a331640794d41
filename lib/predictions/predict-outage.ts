import { UsageError } from '../core/errors.ts';
import type { Blow } from '../core/schedule.ts';
import type { Topology } from '../core/topology.ts';
import type { Workload } from '../core/workload.ts';
import { productNamed } from '../systems/index.ts';
import { howGone } from './how-gone.ts';
import { type OwnedPrediction, predictBlow } from './predict-blow.ts';

/** As `predictBlow`, or by the settings of clients where those decide; undefined of files that can't be read. */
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

/** A value that no formula can read is the product's to complain of, when it starts. */
function unlessUnreadable<T>(predict: () => T): T | undefined {
  try {
    return predict();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
