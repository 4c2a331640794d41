import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import type { Command } from 'commander';
import { packageFolder } from '../core/package-folder.ts';
import { USERS_PACKAGE } from '../core/pages.ts';
import { PROJECT_FILE } from '../core/user-files/project-file.ts';

const STARTS_CLUSTERS = [
  'run',
  'gate',
  'advise',
  'compare',
  'explore',
  'shrink',
  'sweep',
  'replay',
  'up',
  'attach',
  'doctor',
  'clean',
];

/** These talk to the daemon of a cluster that is up. `save` is that of `scenario`. */
const USES_CLUSTER = [
  'status',
  'fault',
  'heal',
  'step',
  'load',
  'shell',
  'logs',
  'capture',
  'down',
  'save',
];

/**
 * Runs a command beside Docker, if it needs containers that this host cannot reach. Returns its exit code then,
 * and otherwise undefined.
 */
export async function besideEngine(
  command: Command,
  argv: readonly string[],
): Promise<number | undefined> {
  const { dryRun, on, prove, start, force, reports = 'reports' } = command.opts();
  const starts =
    command.name() === 'init'
      ? start === true && (force === true || !existsSync(PROJECT_FILE))
      : STARTS_CLUSTERS.includes(command.name()) && (command.name() !== 'advise' || prove === true);
  if (dryRun === true || on !== undefined || !(starts || (await usesClusterElsewhere(command))))
    return undefined;
  const { engineOutOfReach, runBeside } = await import('../platforms/docker/beside/run.ts');
  const docker = await engineOutOfReach(process.env);
  if (docker === undefined) return undefined;
  process.env[USERS_PACKAGE] = packageFolder;
  const { showActivity } = await import('./terminal/activity.ts');
  using shown = new DisposableStack();
  const { progress } = shown.use(showActivity());
  const named = starts
    ? argv.slice(1).map((word) => word.replace(/^.*=/, '').replace(/#[^/]*$/, ''))
    : [];
  return await runBeside({
    docker,
    reports,
    progress,
    command: [`lib/cli/main${extname(import.meta.filename)}`, ...argv],
    paths: [...named.filter((path) => existsSync(path)), ...(starts ? [reports] : [])],
    say: (line) => {
      shown.dispose();
      console.error(line);
    },
  });
}

/** A cluster that was started on this host is found without asking Docker. */
async function usesClusterElsewhere(command: Command): Promise<boolean> {
  if (!USES_CLUSTER.includes(command.name())) return false;
  const { clusters } = await import('../features/by-hand/clusters.ts');
  return clusters(process.env).length === 0;
}
