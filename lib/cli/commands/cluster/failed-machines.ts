import { once } from 'node:events';
import { UsageError } from '../../../core/errors/errors.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { clusters } from '../../../features/by-hand/clusters.ts';
import type { FailedMachines } from '../../../platforms/docker/driver.ts';
import { IMAGES_FOLDER } from '../../../platforms/docker/images/built-in.ts';
import { setUp } from '../../../platforms/docker/setup/set-up.ts';
import { platforms } from '../../../platforms/index.ts';
import { onInterruption } from '../../interruption.ts';
import { plainLines } from '../../terminal/plain-lines.ts';

/** The machines whose provisioning has failed in this folder, unless a cluster is up. */
export async function failedMachinesHere(): Promise<FailedMachines | undefined> {
  if (clusters(process.env).some(({ state }) => state === 'alive')) return undefined;
  for (const platform of platforms) {
    const found = (await platform.load()).failedMachines?.(process.cwd(), process.env);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Boots the machines for the time of `open`, and keeps what it has changed. */
export async function enterFailed(
  { names, images, enter }: FailedMachines,
  text: string,
  open: Parameters<FailedMachines['enter']>[2],
): Promise<void> {
  const [machine = ''] = text.split('/');
  if (!names.includes(machine)) {
    throw new UsageError(
      `expected a machine of the failed provisioning, found '${machine}'; ${suggestion(machine, names)}`,
      { hint: 'Name a host of the inventory.' },
    );
  }
  using interruption = onInterruption();
  const { signal } = interruption;
  const interrupted = once(signal, 'abort');
  using lines = plainLines();
  const { progress } = lines;
  const surroundings = { env: process.env, progress, signal };
  const ready = await setUp({ ...surroundings, images, folder: IMAGES_FOLDER });
  await enter(machine, { ...surroundings, ...ready }, async (place) => {
    signal.throwIfAborted();
    progress(`${machine} has booted again; \`journalctl -u UNIT\` also shows the earlier boots`);
    await lines.aside(() => Promise.race([open(place), interrupted]));
    signal.throwIfAborted();
  });
  console.error('Your changes are kept.\n  next: repeat `init`, `run` or `up` with --continue');
}
