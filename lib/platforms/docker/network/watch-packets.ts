import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type Docker from 'dockerode';
import { withTimeout } from '../../../core/async/within.ts';
import type { TickSource } from '../../../core/history/instant.ts';
import { demultiplex } from '../api/demultiplex.ts';
import { startIn } from '../api/exec.ts';
import { tcpdump } from './tcpdump.ts';

const ENDS_WITHIN_MS = 10_000;
/** The kernel stamps packets by the wall clock, which is read here in whole milliseconds. */
const UNCERTAINTY_MS = 1;

/** Emits a tick for each packet of a machine that matches a filter. */
export const watchPackets =
  (docker: Docker, netns: Docker.Container, filter: string): TickSource =>
  async (onTick, clock) => {
    const command = tcpdump(['-i', 'any', '-nqltt', '-s', '128', filter]);
    const { stream } = await startIn(netns, command, clock, {
      input: 'open',
    });
    const ended = demultiplex(docker, stream).map((input) => {
      const lines = createInterface({ input }).on('line', (line) => {
        const [seconds] = /^\d+\.\d+/.exec(line) ?? [];
        if (seconds === undefined) return;
        const agoMs = clock.wallTime() - Number(seconds) * 1_000;
        onTick({ at: clock.now() - agoMs, uncertaintyMs: UNCERTAINTY_MS });
      });
      return once(lines, 'close');
    });
    return {
      [Symbol.asyncDispose]: async () => {
        stream.end();
        await withTimeout(clock, Promise.all(ended), ENDS_WITHIN_MS, 'the end of a capture');
      },
    };
  };
