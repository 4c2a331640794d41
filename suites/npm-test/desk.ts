import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { watchIdleProcessors } from './idle-processors.ts';
import { nextClaim, tooLate, type Waiting } from './next-claim.ts';
import { type Done, paceOf } from './pace.ts';

/** What a worker hears of the claim that it would begin. */
export type Answer = 'begin' | 'too late';

interface Claim extends Waiting {
  readonly socket: Socket;
}

interface Running extends Claim {
  readonly begunAt: number;
}

export interface Desk extends AsyncDisposable {
  /** A socket: a worker writes what it would begin there, as a line of JSON, and reads the answer. */
  readonly address: string;
}

export interface DeskOptions {
  readonly endsAt: number;
  /** Claims at a time. */
  readonly atMost?: number;
  /**
   * Nothing begins within so long of the last news, either. A suite whose claim has ended asks for its next one, and
   * workers start together: who comes first is not the first in order.
   */
  readonly lookEveryMs?: number;
}

/**
 * Where the workers of a test run ask whether their next claim may begin. A claim is under way for as
 * long as its connection is open: nobody waits for one whose worker died.
 */
export async function openDesk({
  endsAt,
  atMost = Infinity,
  lookEveryMs = 1_000,
}: DeskOptions): Promise<Desk> {
  const waiting = new Set<Claim>();
  const running = new Set<Running>();
  const done: Done[] = [];
  const idleProcessors = watchIdleProcessors();
  let lastNewsAt = -Infinity;

  const look = (): void => {
    const pace = paceOf(done);
    const situation = {
      waiting: [...waiting],
      running: [...running].map(({ begunAt, expectedMs, ...one }) => ({
        ...one,
        forMs: performance.now() - begunAt,
        remainingMs: begunAt + expectedMs - performance.now(),
      })),
      atMost,
      processors: availableParallelism(),
      idleProcessors: idleProcessors(),
      leftMs: Math.max(0, endsAt - Date.now()) / pace,
    };
    for (const claim of tooLate(situation)) answer(claim, 'too late');
    if (performance.now() - lastNewsAt < lookEveryMs) return;
    const next = nextClaim({ ...situation, waiting: [...waiting] });
    if (next === undefined) return;
    const idle = `${situation.idleProcessors.toFixed(1)} processors idle`;
    console.log(`begins beside ${running.size} others, ${idle}: ${next.name}`);
    running.add({ ...next, begunAt: performance.now() });
    answer(next, 'begin');
  };
  const answer = (claim: Claim, word: Answer): void => {
    waiting.delete(claim);
    claim.socket.write(`${word}\n`);
  };
  const server = createServer((socket) => {
    createInterface({ input: socket }).once('line', (line) => {
      lastNewsAt = performance.now();
      waiting.add({ ...JSON.parse(line), socket });
    });
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      for (const claim of waiting) if (claim.socket === socket) waiting.delete(claim);
      for (const claim of running) {
        if (claim.socket !== socket) continue;
        lastNewsAt = performance.now();
        running.delete(claim);
        done.push({ tookMs: lastNewsAt - claim.begunAt, expectedMs: claim.expectedMs });
      }
    });
  });
  const folder = mkdtempSync(join(tmpdir(), 'blackstart-desk-'));
  const address = join(folder, 'socket');
  await new Promise<void>((resolve) => server.listen(address, resolve));
  const timer = setInterval(look, lookEveryMs);
  return {
    address,
    [Symbol.asyncDispose]: async () => {
      clearInterval(timer);
      server.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
