import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { programOutput } from '../../../core/run-program.ts';

/** The number of running clusters of this process. */
let runningClusters = 0;
let granted = false;
let hasShortPauses = false;
let hasSmallHeap = false;

/**
 * Gives the harness real-time priority (sched(7)) while a cluster is running. Otherwise its own
 * wait for a CPU would be measured as the cluster's latency. A nice value is not enough, because it
 * counts only among the processes of one session or container. Without the privilege or `chrt`,
 * nothing changes.
 */
export function useRealTimePriority(): Disposable & { readonly granted: boolean } {
  runningClusters += 1;
  if (hasSmallHeap) preferShortPauses();
  if (runningClusters === 1) granted = schedule('--rr', 1);
  return {
    granted,
    [Symbol.dispose]: () => {
      runningClusters -= 1;
      if (runningClusters === 0) schedule('--other', 0);
    },
  };
}

/** Whether the harness has real-time priority now. */
export const hasRealTimePriority = (): boolean => runningClusters > 0 && granted;

/** Whether the privilege and `chrt` are available. */
export function mayUseRealTimePriority(): boolean {
  using first = useRealTimePriority();
  return first.granted;
}

/**
 * Sets the policy of all threads. The measuring thread waits for V8's garbage collection threads,
 * which would block it on a busy host (priority inversion). All get the same priority: with a
 * higher one, the main thread would spin while it waits, and they would never run. Child processes
 * get normal scheduling.
 */
function schedule(policy: '--rr' | '--other', priority: number): boolean {
  const args = ['--all-tasks', '--reset-on-fork', policy, '--pid', `${priority}`, `${process.pid}`];
  return programOutput('chrt', args) !== undefined;
}

/**
 * Makes V8 collect garbage often, in steps of about a millisecond, on this thread only. By default
 * it pauses for 10 to 80 ms every few seconds, and each pause resembles an outage. Call this early,
 * because V8 does not return heap that it has taken. It makes reading a history 10% slower.
 */
export function useShortGcPauses(): void {
  // A sweeper thread takes this thread's CPU as soon as it waits for a lock, and keeps it until it
  // is done.
  setFlagsFromString('--no-concurrent-sweeping');
  // Finish any marking first: the flags must not change while threads are marking.
  collect();
  hasShortPauses = true;
  preferShortPauses();
  setFlagsFromString('--no-parallel-scavenge');
  // Marking threads have the same real-time priority, and would take all CPUs from the cluster.
  setFlagsFromString('--no-concurrent-marking');
  // V8 mistakes a steady load for idleness, and runs a full collection at least every 100 s to free
  // memory. --no-memory-reducer works only at start-up.
  setFlagsFromString('--memory-reducer-gc-count=0');
  // A process that exits while this compiler waits for memory hangs forever: nodejs/node#54918.
  setFlagsFromString('--no-concurrent-sparkplug');
}

/**
 * Gives up the short pauses until the next cluster starts. They let the heap grow to four times its
 * contents, which is gigabytes for the history of a night. Does nothing while a cluster is measured.
 */
export function useSmallHeap(): void {
  if (!hasShortPauses || runningClusters > 0) return;
  collect();
  hasSmallHeap = true;
  setFlagsFromString('--semi-space-growth-factor=2');
  setFlagsFromString('--compact');
  // Objects that are created during incremental marking survive it, and judging creates billions.
  setFlagsFromString('--no-incremental-marking');
  setFlagsFromString('--heap-growing-percent=50');
}

/** The part of the short pauses that `useSmallHeap` gives up. */
function preferShortPauses(): void {
  hasSmallHeap = false;
  setFlagsFromString('--semi-space-growth-factor=1');
  // Compaction is most of the pause of a full collection.
  setFlagsFromString('--no-compact');
  setFlagsFromString('--incremental-marking');
  setFlagsFromString('--heap-growing-percent=300');
}

/**
 * Runs a full collection while nothing is measured, which delays the next one by minutes. A full
 * collection uses a CPU for 200 ms and stops this thread for 10 to 15 ms. Does nothing if
 * Blackstart is a library in another program.
 */
export function collectGarbageNow(): void {
  if (hasShortPauses && runningClusters === 0) collect();
}

function collect(): void {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  setFlagsFromString('--no-expose-gc');
}
