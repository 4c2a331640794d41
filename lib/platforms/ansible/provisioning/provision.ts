import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { runningUnits } from '../units/running.ts';
import { awaitStarts, recordState, stateSchema } from './await-state.ts';
import type { Booted } from './booted.ts';
import { bypassMirrorLists } from './mirror-lists.ts';
import { failureOf, notesOn } from './outcome.ts';
import { runAnsible } from './run-ansible.ts';

export const resultSchema = z.object({
  state: stateSchema,
  /** The services that provisioning has started, by machine. */
  running: z.array(z.tuple([z.string(), z.array(z.string())])),
  notes: z.array(z.string()),
  /** See `Controller`. */
  filesRead: z.array(z.string()),
});

/** What provisioning has left besides the disks. */
export interface Provisioned extends z.infer<typeof resultSchema> {
  /** See `ControllerOptions`. */
  readonly written: Buffer;
}

const ENDS_WITHIN_MS = 4 * 3_600_000;

/** Provisions machines that have booted from their image. */
export async function provision(booted: Booted): Promise<Provisioned> {
  const fresh = await awaitStarts(booted);
  await bypassMirrorLists(booted);
  const outcome = await runProvisioner(booted, undefined);
  const state = await recordState(booted, fresh);
  const running = await allAfterSettled(
    booted.guests.map(
      async (guest, index): Promise<[string, string[]]> => [
        guest.machine.name,
        (await runningUnits(guest)).filter(
          (unit) => !fresh[index]?.active.includes(`${unit}.service`),
        ),
      ],
    ),
  );
  const { written, filesRead } = outcome;
  return { state, running, notes: [...notesOn(outcome)], written, filesRead };
}

/** @throws UsageError if a task fails, or if no play has a host */
export async function runProvisioner(
  booted: Booted,
  written: Buffer | undefined,
): ReturnType<typeof runAnsible> {
  const { provisioner, secrets } = booted.plan;
  const outcome = await runAnsible(booted, {
    provisioner,
    secrets,
    written,
    withinMs: ENDS_WITHIN_MS,
  });
  if (outcome.exitCode !== 0) throw failureOf(outcome);
  if (outcome.events.some(({ type }) => type === 'login')) return outcome;
  throw new UsageError('expected provisioning to log in to a machine, but it ended without that', {
    hint: `Compare the \`hosts\` of the plays with the inventory. The whole log: ${outcome.logFile}`,
  });
}
