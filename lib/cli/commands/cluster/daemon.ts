import { Command } from 'commander';
import { runDaemon } from '../../../by-hand/daemon/run-daemon.ts';
import { onInterruption } from '../../interruption.ts';
import { plainLines } from '../../terminal/activity.ts';

/** `blackstart keeper`: the daemon of a cluster. Internal: `up` and `attach` start it. */
export function daemonCommand(): Command {
  return new Command('keeper').argument('<place>').action(async (place: string) => {
    using interruption = onInterruption((words) => console.error(words));
    using activity = plainLines();
    await runDaemon(place, {
      env: process.env,
      progress: activity.progress,
      interruption: interruption.signal,
    });
  });
}
