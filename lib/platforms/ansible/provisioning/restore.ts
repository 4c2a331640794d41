import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { awaitState } from './await-state.ts';
import type { Booted } from './booted.ts';
import type { Start } from './entry.ts';
import { type Provisioned, provision, runProvisioner } from './provision.ts';

export const AWAITING_SERVICES = 'waiting for the services of the provisioned machines';

/** The clones do not reach the provisioned state. The run must begin again, with `start`. */
export class UnusableClones extends Error {
  readonly start: Start;

  constructor(reasons: readonly string[]) {
    super(reasons.join('; '));
    this.start = { way: 'image', reasons: [...reasons] };
  }
}

/**
 * Brings machines into the state that provisioning left, so that only a fault shows what a boot
 * breaks. Returns the way that has worked.
 *
 * @throws UnusableClones
 */
export async function restore(
  booted: Booted,
  saved: Provisioned,
  start: Start,
): Promise<Provisioned & { readonly start: Start }> {
  if (start.way === 'image') return { ...(await provision(booted)), start };
  if (start.way === 'boot') {
    booted.progress(AWAITING_SERVICES);
    const { difference, lacksMount, notes } = await awaitState(booted, saved.state);
    if (difference === undefined) return { ...saved, start, notes: [...saved.notes, ...notes] };
    const reasons = [`after a boot, ${difference}`];
    if (lacksMount) throw new UnusableClones(reasons);
    return restore(booted, saved, { way: 'repeat', reasons });
  }
  const unusable = (reason: string) =>
    new UnusableClones([...start.reasons, `when provisioning was repeated, ${reason}`]);
  booted.progress(`repeating the provisioning: ${start.reasons.join('; ')}`);
  // systemd refuses to start a unit that has just failed too often.
  await allAfterSettled(booted.guests.map((guest) => guest.exec(['systemctl', 'reset-failed'])));
  const { written } = await runProvisioner(booted, saved.written).catch((error: unknown) => {
    throw error instanceof UsageError
      ? unusable(shortLine(error.message.replace(/\n.*/s, '')))
      : error;
  });
  const { difference, notes } = await awaitState(booted, saved.state);
  if (difference !== undefined) throw unusable(difference);
  return { ...saved, written, start, notes: [...saved.notes, ...notes] };
}

export function noteOn({ way, reasons }: Start): readonly string[] {
  if (way === 'boot') return [];
  const how =
    way === 'repeat'
      ? 'Provisioning was repeated on the cached disks'
      : 'The machines were provisioned from their image, without the cached disks';
  return [`${how}: ${reasons.join('; ')}.`];
}
