import { productNamed } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { whyNotPredicted } from '../../model/scenario/versioned.ts';
import type { Workload } from '../../model/scenario/workload.ts';
import { type OwnedPrediction, predictFault } from './predict-fault.ts';
import { singleLossOf } from './single-loss.ts';

/**
 * Like `predictFault`, but falls back to the clients' settings. Undefined if the files cannot be
 * read.
 */
export const predictOutage: typeof predictFault = (of, layersOf) => {
  const { injection, workload, scenario } = of;
  if (injection.repeat !== undefined) return undefined;
  if (whyNotPredicted(scenario.topology, workload.system) !== undefined) return undefined;
  return (
    unlessUnreadable(() => predictFault(of, layersOf)) ??
    byClients(injection, workload, scenario.topology)
  );
};

function byClients(
  injection: Injection,
  workload: Workload,
  topology: Topology,
): OwnedPrediction | undefined {
  const { system } = workload;
  const gone =
    injection.target.order.order === 'together' ? singleLossOf(injection, topology) : undefined;
  const found = gone && productNamed(system)?.recovery?.ofClients?.(gone, topology, workload);
  return found && found.minMs <= injection.fault.lastsMs ? { ...found, system } : undefined;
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
