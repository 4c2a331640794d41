import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { nameOf } from '../../../faults/proofs.ts';
import type { Proof } from '../../../history/format/fault-events.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import type { Service, ServiceState } from '../../../model/cluster/service.ts';
import type { CheckedFault } from './check-schedule.ts';

export const failedProof = (statement: string, error: unknown): Proof => ({
  statement,
  observedFrom: 'harness',
  observed: messageOf(error),
  holds: false,
});

/**
 * The services that are not running, after another fault or their own failure. A fault cannot
 * affect them.
 */
export async function stoppedAmong(
  services: readonly Service[],
): Promise<ReadonlyMap<Service, ServiceState>> {
  const states = await Promise.all(services.map(async (one) => [one, await one.state()] as const));
  return new Map(states.filter(([, { running }]) => !running));
}

/** A fault on disks without data has no effect, and must not count as survived. */
export async function missingDataOf(
  machines: readonly Machine[],
  { kind, needs }: CheckedFault['fault'],
): Promise<readonly Proof[]> {
  if (!needs.some((one) => one === 'disks' || one === 'faulty-disks')) return [];
  const how = kind === 'disk-wipe' || kind === 'replace' ? 'wipe' : undefined;
  return (
    await allAfterSettled(machines.map(async (machine) => machine.missingData?.(how) ?? []))
  ).flat();
}

export const alreadyDownProof = (service: Service): Proof => ({
  statement: `${nameOf(service)} was running when the fault was due`,
  observedFrom: 'engine',
  observed: 'it was not running',
  holds: false,
  alreadyDown: true,
});

/** Turns an error while checking into a failed proof, so that it does not fail the harness. */
export async function proofsOrFailure(
  prove: () => Promise<readonly Proof[]>,
): Promise<readonly Proof[]> {
  return prove().catch((error: unknown) => {
    if (error instanceof HarnessError) throw error;
    const observed = `the check failed: ${messageOf(error)}`;
    return [
      {
        statement: 'the fault has its intended effect',
        observedFrom: 'harness',
        observed,
        holds: false,
        checkFailed: true,
      },
    ];
  });
}
