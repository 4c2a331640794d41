import { relative } from 'node:path';
import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { type Machine, serviceOf } from '../../../model/cluster/machine.ts';
import type { Service } from '../../../model/cluster/service.ts';
import { logName } from '../../../model/cluster/service-startup.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../../model/scenario/forming.ts';
import type { FormOptions, System } from '../../../model/scenario/system.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { requestOnce } from '../../../protocols/gateway.ts';
import { pacemakerBulk } from './clients/bulk.ts';
import { messageSet } from './clients/message-set.ts';
import { pageRequests } from './clients/requests.ts';
import { replicatedSet, sharedSet } from './clients/row-set.ts';
import { appliance } from './helper-machine.ts';
import { NODE_PORT, PACEMAKER, pacemakerVersions, QUORUM_DEVICE, STORAGE } from './names.ts';
import { type PacemakerOptions, pacemakerOptions, type Stack } from './options.ts';
import { pacemakerMachines } from './plan.ts';
import { powerSwitch } from './power-switch.ts';
import { watchWithReplication } from './replication.ts';
import { stackOf } from './resolve-options.ts';
import { PACEMAKER_STATES, pacemakerRedundancy, watchNode } from './watch.ts';

export type { PacemakerOptions } from './options.ts';

/**
 * Pacemaker on Corosync: nodes that fail a service over with its virtual IP, and fence each other
 * through a power switch.
 */
export const pacemaker = versionedRecipe(pacemakerVersions, {
  word: PACEMAKER,
  options: pacemakerOptions,
  make: cluster,
});

const dataModels: Readonly<Record<Stack['service'], System['dataModels']>> = {
  web: { requests: pageRequests },
  database: { set: sharedSet },
  'replicated-database': { set: replicatedSet },
  broker: { set: messageSet },
};

function cluster(options: PacemakerOptions): Topology {
  const stack = stackOf(options);
  const { overlays, storage, ...settings } = stack;
  const machines = pacemakerMachines(stack);
  const { preloadMiB = 0 } = options;
  const bulk = pacemakerBulk(stack.service);
  // RabbitMQ's agent starts Erlang some dozen times.
  const withinMs = stack.service === 'broker' ? 180_000 : 45_000;
  const beside = [QUORUM_DEVICE, STORAGE].filter((one) =>
    machines.some(({ name }) => name === one),
  );
  return {
    name: PACEMAKER,
    settings: {
      ...settings,
      ...(preloadMiB > 0 && { preloadMiB }),
      ...(storage === undefined ? {} : { storage }),
      config: ['fixtures/pacemaker', ...overlays.map((path) => relative(packageFolder, path))].join(
        ' + ',
      ),
    },
    machines,
    // Fencing is a power cut.
    needs: ['network-rules', 'disks'],
    systems: [
      powerSwitch(stack),
      ...beside.map(appliance),
      {
        name: PACEMAKER,
        form: (nodes, how) => formPacemaker(nodes, { ...how, withinMs }),
        stop: (nodes, how) => stopPacemaker(nodes, { ...how, withinMs }),
        watch: stack.service === 'replicated-database' ? watchWithReplication : watchNode,
        states: PACEMAKER_STATES,
        redundancy: pacemakerRedundancy,
        preloadMiB,
        ...(bulk && { bulk }),
        dataModels: dataModels[stack.service],
      },
    ],
  };
}

/** Starts all nodes together, and waits until every resource runs. */
async function formPacemaker(
  machines: readonly Machine[],
  options: FormOptions & Timeout,
): Promise<void> {
  const services = servicesOf(machines, PACEMAKER, [PACEMAKER]);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${machines.length} nodes to start their resources`);
  await untilRedundant(
    'all nodes are online, and every resource runs',
    machines,
    { watch: watchNode, redundancy: pacemakerRedundancy },
    { ...options, services },
  );
  await allAfterSettled(services.slice(0, 1).map(restoreDeadtime));
}

interface Timeout {
  readonly withinMs: number;
}

/**
 * Removes the short dc-deadtime used for forming, so that later elections follow the operator's
 * CIB. See images/pacemaker/node/site_cib.py.
 */
async function restoreDeadtime(service: Service): Promise<void> {
  const set = '<cluster_property_set id="blackstart-forming"/>';
  const { exitCode, output } = await service.exec(['cibadmin', '--delete', '--xml-text', set]);
  if (exitCode === 0) return;
  throw new HarnessError('FORM', `${service.machine}: its CIB can't be changed: ${output.trim()}`, {
    hint: `See ${logName(service)} in the folder of this run.`,
  });
}

/** Stops all nodes together; they will wait for each other when they start again. */
async function stopPacemaker(
  machines: readonly Machine[],
  { progress, withinMs }: FormOptions & Timeout,
): Promise<void> {
  progress('stopping every node');
  await allAfterSettled(
    machines.map(async (machine) => {
      const service = serviceOf(machine, PACEMAKER);
      if (!(await service.state()).running) return;
      await requestOnce(machine, { do: 'together' }, z.object({}), { port: NODE_PORT, withinMs });
      await stopIfRunning(service, withinMs);
    }),
  );
}
