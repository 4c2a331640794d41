import { spawnSync } from 'node:child_process';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** How many clusters of this process stand. */
let standing = 0;
let granted = false;
let hasShortPauses = false;

/**
 * Lets the harness go first while a cluster stands, where it and what it measures want a processor
 * at one time: otherwise its own delay is seen as theirs. By real-time scheduling (sched(7)), which a
 * nice value can't stand in for: that counts only among the processes of one session or container.
 * Where it takes rights or a program that are not there, nothing changes.
 */
export function goFirst(): Disposable & { readonly granted: boolean } {
  standing += 1;
  if (standing === 1) granted = schedule('--rr', 1);
  return {
    granted,
    [Symbol.dispose]: () => {
      standing -= 1;
      if (standing === 0) schedule('--other', 0);
    },
  };
}

/** Whether it goes first at this moment. */
export const isFirst = (): boolean => standing > 0 && granted;

/** Whether the rights and the program for it are there. */
export function mayGoFirst(): boolean {
  using first = goFirst();
  return first.granted;
}

/**
 * Of the thread that measures and of those that it waits for: V8's, which collect garbage beside it, hold
 * it up when a busy machine gives them no processor (priority inversion). All have one priority: with a higher one
 * it spins while it waits for them, and they never run. Programs that it starts are scheduled as everybody is.
 */
function schedule(policy: '--rr' | '--other', priority: number): boolean {
  const { status } = spawnSync(
    'chrt',
    ['--all-tasks', '--reset-on-fork', policy, '--pid', `${priority}`, `${process.pid}`],
    {
      stdio: 'ignore',
    },
  );
  return status === 0;
}

/**
 * Has garbage collected often and in little pieces, by this thread alone: a millisecond at a time,
 * where V8 by itself comes to pauses of 10 to 80 ms every few seconds, each of which looks like an
 * outage. To be asked for early: room that V8 has taken is not given back. Reading a history takes
 * a tenth longer by it.
 */
export function shortPauses(): void {
  // A thread that sweeps takes the processor of this one as soon as that waits for a lock, and keeps it until it is done.
  setFlagsFromString('--no-concurrent-sweeping');
  // The rules must not change beneath threads that are marking.
  collect();
  hasShortPauses = true;
  setFlagsFromString('--semi-space-growth-factor=1');
  setFlagsFromString('--no-parallel-scavenge');
  // Moving old objects together is most of the pause of a full collection.
  setFlagsFromString('--no-compact');
  // Threads that mark beside this one are scheduled as it is, and take every processor from what is measured.
  setFlagsFromString('--no-concurrent-marking');
  setFlagsFromString('--heap-growing-percent=300');
  // V8 takes an even load for idleness, and collects everything to give memory back, every 100 s at the latest.
  // --no-memory-reducer counts only at its start.
  setFlagsFromString('--memory-reducer-gc-count=0');
  // A process that ends while this compiler waits for memory waits for it, for ever: nodejs/node#54918.
  setFlagsFromString('--no-concurrent-sparkplug');
}

/**
 * A full collection still takes a processor for 200 ms, and stops this thread for 10 to 15. One that is made while
 * nothing is measured puts the next off by minutes. The heap of somebody else's program is left alone.
 */
export function collectAhead(): void {
  if (hasShortPauses && standing === 0) collect();
}

function collect(): void {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  setFlagsFromString('--no-expose-gc');
}
