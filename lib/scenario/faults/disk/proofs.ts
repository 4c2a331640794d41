import type { DiskProbeResult } from '../../../core/cluster/disk.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';

const OBSERVER = 'a process that uses the disk';

/**
 * Verifies that a test read or write succeeded before the fault and now has the expected outcome.
 */
export function proofOfTrial(
  { name }: Machine,
  what: 'write' | 'read',
  before: DiskProbeResult,
  now: DiskProbeResult,
  wanted: readonly string[],
): Proof {
  return {
    claim: `a ${what} on the disk of ${name} ends in ${wanted.join(' or ')}`,
    vantage: OBSERVER,
    observed: `${before.outcome} before, ${now.outcome} now`,
    holds: before.outcome === 'ok' && wanted.includes(now.outcome),
  };
}

/** Verifies that the disk accepts writes again. */
export async function proofOfWriting({ name, disk }: Machine): Promise<Proof> {
  const { outcome } = await disk.tryWrite();
  return {
    claim: `the disk of ${name} accepts writes again`,
    vantage: OBSERVER,
    observed: outcome,
    holds: outcome === 'ok',
  };
}

/** Reboots the machine to mount its failed file system again, as an operator would. */
export async function remount(machine: Machine): Promise<void> {
  await machine.shutDown();
  await machine.powerOn();
}
