import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../core/model/forming.ts';
import type { FormOptions } from '../../core/model/system.ts';
import { memcachedRedundancy } from '../../protocols/memcached/redundancy.ts';
import { watchMemcached } from '../../protocols/memcached/watch.ts';
import { MEMCACHED } from './names.ts';

const FORM_WITHIN_MS = 20_000;
const STOP_WITHIN_MS = 10_000;

/** Starts all stopped servers at once. They are independent of each other. */
export async function formMemcached(
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = servicesOf(machines, MEMCACHED, [MEMCACHED]);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${machines.length} memcached servers to respond`);
  await untilRedundant(
    'every memcached responds',
    machines,
    { watch: watchMemcached, redundancy: memcachedRedundancy },
    { ...options, services, everyMs: 20, withinMs: FORM_WITHIN_MS },
  );
}

export async function stopMemcached(
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  progress('stopping every memcached');
  await allAfterSettled(
    servicesOf(machines, MEMCACHED, [MEMCACHED]).map((service) =>
      stopIfRunning(service, STOP_WITHIN_MS),
    ),
  );
}
