import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { type Machine, serviceOf } from '../../core/cluster/machine.ts';
import type { Service } from '../../core/cluster/service.ts';
import { logName } from '../../core/cluster/service-startup.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../core/model/forming.ts';
import type { FormOptions } from '../../core/model/system.ts';
import { requestOnce } from '../../protocols/gateway/request.ts';
import { NODE_PORT, PACEMAKER } from './names.ts';
import { pacemakerRedundancy } from './redundancy.ts';
import { watchNode } from './watch.ts';

/** Starts all nodes together, and waits until every resource runs. */
export async function formPacemaker(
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
export async function stopPacemaker(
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
