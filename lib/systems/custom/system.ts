import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Service } from '../../core/cluster/service.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../core/model/forming.ts';
import type { FormOptions, System } from '../../core/model/system.ts';
import { customDataModel } from './client.ts';
import type { ProductDefinition } from './definition.ts';
import { untilPortAccepts } from './port.ts';
import { withStartupChecks } from './startup-checks.ts';
import { defaultRedundancy, duringStartup, watchNode, withReason } from './watch.ts';

const FORM_WITHIN_MS = 60_000;
const STOP_WITHIN_MS = 20_000;

/** The system of a custom product: how its nodes form a cluster, and how clients use them. */
export function systemOf(definition: ProductDefinition): System {
  const { name, poll, dataModels } = definition;
  const redundancy = definition.redundancy ? withReason(definition.redundancy) : defaultRedundancy;
  const servicesOn = (machines: readonly Machine[]) => servicesOf(machines, name, [name]);
  return {
    name,
    watch: watchNode(poll),
    redundancy: (observations) => {
      try {
        return redundancy(observations);
      } catch (error) {
        // Polling of a running cluster must continue.
        return { full: false, detail: messageOf(error) };
      }
    },
    form: async (machines, options) => {
      const services = servicesOn(machines);
      await allAfterSettled(services.map(startUnlessRunning));
      options.progress(`waiting for ${machines.length} ${name} nodes to form a cluster`);
      const forming = withStartupChecks(definition, redundancy, options);
      await untilRedundant(
        `${name} has full redundancy`,
        machines,
        { watch: watchNode(forming.poll, duringStartup), redundancy: forming.redundancy },
        { ...options, services, withinMs: FORM_WITHIN_MS },
      ).catch((error: unknown) => withPorts(error, services, options));
      await allAfterSettled(services.map((service) => untilPortAccepts(service, options)));
    },
    stop: async (machines, { progress }) => {
      progress(`stopping every ${name} node`);
      await allAfterSettled(
        servicesOn(machines).map((service) => stopIfRunning(service, STOP_WITHIN_MS)),
      );
    },
    dataModels: Object.fromEntries(
      Object.entries(dataModels).map(([word, asking]) => [word, customDataModel(asking)]),
    ),
  };
}

/**
 * Adds port diagnostics to a startup timeout, because the nodes may not be listening on the
 * expected port.
 */
async function withPorts(
  error: unknown,
  services: readonly Service[],
  options: FormOptions,
): Promise<never> {
  if (!(error instanceof HarnessError) || error.code !== 'TIMEOUT') throw error;
  try {
    await allAfterSettled(
      services.map((service) => untilPortAccepts(service, { ...options, withinMs: 0 })),
    );
  } catch (cause) {
    const hint = cause instanceof HarnessError ? cause.hint : error.hint;
    throw new HarnessError(error.code, `${error.message}\n${messageOf(cause)}`, { hint, cause });
  }
  throw error;
}
