import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { serviceOf } from '../../../model/cluster/machine.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../../model/scenario/forming.ts';
import type { System } from '../../../model/scenario/system.ts';

const WITHIN_MS = 20_000;

/** A helper machine next to the nodes. It is only checked for whether it accepts connections. */
export function appliance(name: string): System {
  const watch: System['watch'] = (machine) => ({
    observe: async () => {
      const reachable = (await serviceOf(machine, name).reach()) === 'accepts';
      return { reachable, role: 'none', members: [], state: {} };
    },
    [Symbol.asyncDispose]: async () => undefined,
  });
  const redundancy: System['redundancy'] = (seen) => {
    const full = [...seen.values()].every(({ reachable }) => reachable);
    return { full, detail: full ? 'it answers' : 'it does not answer' };
  };
  return {
    name,
    after: [],
    watch,
    redundancy,
    minPollIntervalMs: 250,
    dataModels: {},
    roles: [],
    states: {},
    form: async (machines, options) => {
      const services = servicesOf(machines, name, [name]);
      await allAfterSettled(services.map(startUnlessRunning));
      const patience = { ...options, services, everyMs: 20, withinMs: WITHIN_MS };
      await untilRedundant(`${name} answers`, machines, { watch, redundancy }, patience);
    },
    stop: async (machines) => {
      await allAfterSettled(
        servicesOf(machines, name, [name]).map((one) => stopIfRunning(one, WITHIN_MS)),
      );
    },
  };
}
