import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../core/model/forming.ts';
import type { FormOptions } from '../../core/model/system.ts';
import { MESSAGING } from './names.ts';
import { messagingRedundancy, watchMessaging } from './watch.ts';

const FORM_WITHIN_MS = 60_000;
/** images/messaging kills a stopping server after 5 s if it cannot reach its broker. */
const STOP_WITHIN_MS = 10_000;

/** Starts all stopped services at once, and waits until every server replies to a ping. */
export async function formMessaging(
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = servicesOf(machines, MESSAGING, ['server', 'callers']);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress('waiting for the RPC servers');
  await untilRedundant(
    'every RPC server replies to a ping',
    machines,
    { watch: watchMessaging, redundancy: messagingRedundancy },
    { ...options, services, withinMs: FORM_WITHIN_MS },
  );
}

/** Stops the callers first, so that the servers have no work left. */
export async function stopMessaging(
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  for (const name of ['callers', 'server']) {
    progress(`stopping every ${name}`);
    await allAfterSettled(
      servicesOf(machines, MESSAGING, [name]).map((service) =>
        stopIfRunning(service, STOP_WITHIN_MS),
      ),
    );
  }
}
