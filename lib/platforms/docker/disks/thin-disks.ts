import { HarnessError } from '../../../core/errors/errors.ts';
import type { Agent } from '../machines/agent.ts';
import { RESERVE_MIB } from './sizes.ts';

export interface ThinDisksOptions {
  /** The data that the disks may hold together. */
  readonly roomMiB: number;
  readonly onFull: ((error: HarnessError) => void) | undefined;
}

const POLL_EVERY_MS = 2_000;

/**
 * Reports once that the disk store of this agent is nearly full. The machines would get I/O errors
 * while their disks show free space, which says nothing about their services.
 */
export function watchThinDisks(agent: Agent, { roomMiB, onFull }: ThinDisksOptions): Disposable {
  const poll = async (): Promise<void> => {
    const { output } = await agent.exec(['df', '--output=avail', '-BM', '/rack']);
    if (!(Number(/(\d+)M/.exec(output)?.[1]) < RESERVE_MIB)) return;
    clearInterval(timer);
    onFull?.(
      new HarnessError(
        'DISK',
        `the machines have written more than the ${roomMiB} MiB that their disks may hold together`,
        {
          hint: 'Set `diskSize` to what a machine needs. The disks are in the memory of the host, unless BLACKSTART_DISK_STORE is `disk`.',
          facts: { roomMiB },
        },
      ),
    );
  };
  // If the store is gone, the next use of a disk reports that.
  const timer = setInterval(() => void poll().catch(() => undefined), POLL_EVERY_MS).unref();
  return { [Symbol.dispose]: () => clearInterval(timer) };
}
