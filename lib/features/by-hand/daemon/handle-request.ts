import { UsageError } from '../../../core/errors/errors.ts';
import type { Json } from '../../../core/history/format/values.ts';
import type { Topology } from '../../../core/model/topology.ts';
import { parseFaultAndTarget, parseWorkload } from '../../../scenario/files/parse-parts.ts';
import { defaultLoad } from '../default-load.ts';
import type { ManualControl } from '../manual-control.ts';
import type { DaemonRequest } from './protocol.ts';

/** The requests that act on a running cluster: all except `stand`, `status` and `down`. */
export type ActionRequest = Exclude<DaemonRequest, { readonly order: 'stand' | 'status' | 'down' }>;

/** Parses a request's fault or workload and executes the request. */
export function handleRequest(
  order: ActionRequest,
  control: ManualControl,
  topology: Topology,
): Promise<unknown> {
  switch (order.order) {
    case 'fault': {
      const { fault, target } = order;
      const injection = parseFaultAndTarget({ fault, target }, topology);
      return control.faults().inject({ ...injection, words: { fault, target } });
    }
    case 'heal':
      return control.faults().heal(order.what);
    case 'load-start':
      return startLoad(order.workload, control, topology);
    case 'load-stop':
      return control.loads().end(order.name);
  }
}

/**
 * Starts the given workload. Without one, it resumes the stopped workloads or, if none has run yet,
 * starts the default load.
 */
async function startLoad(
  reported: Json | undefined,
  control: ManualControl,
  topology: Topology,
): Promise<readonly string[]> {
  const loads = control.loads();
  if (reported !== undefined) return [await begin(reported, control, topology)];
  const resumed = await loads.resume();
  if (resumed.length > 0) return resumed;
  if (loads.underWay().length > 0) {
    throw new UsageError(`already running: ${loads.underWay().join(', ')}`, {
      hint: 'blackstart status shows them; blackstart load start <workload> starts another one.',
    });
  }
  const begun: string[] = [];
  for (const entry of defaultLoad(topology))
    begun.push(await begin(entry as Json, control, topology));
  return begun;
}

async function begin(words: Json, control: ManualControl, topology: Topology): Promise<string> {
  const workload = parseWorkload(words, topology);
  await control.loads().begin({ workload, words });
  return workload.name;
}
