import { once } from 'node:events';
import { Command } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { runShell } from '../../../platforms/docker/api/exec.ts';
import {
  machineContainerName,
  serviceContainerName,
} from '../../../platforms/docker/api/labels.ts';
import type { FailedMachines } from '../../../platforms/docker/driver.ts';
import { IMAGES_FOLDER } from '../../../platforms/docker/images/built-in.ts';
import { setUp } from '../../../platforms/docker/setup/set-up.ts';
import { platforms } from '../../../platforms/index.ts';
import { type Cluster, clusters, runningCluster } from '../../../tools/by-hand/clusters.ts';
import { serviceNamed } from '../../../tools/by-hand/services.ts';
import { topologyOf } from '../../../tools/by-hand/session-of.ts';
import { connect } from '../../connect-docker.ts';
import { onInterruption } from '../../interruption.ts';
import { plainLines } from '../../terminal/plain-lines.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

const SHELL = ['sh', '-c', 'command -v bash >/dev/null && exec bash || exec sh'];

/** `blackstart shell`: runs a shell or a command in a service's container. */
export function shellCommand(exit: (code: number) => void): Command {
  return new Command('shell')
    .argument(
      '<service>',
      'machine/service, such as galera-1/mariadb; either part alone if it is unique',
    )
    .argument('[command...]', 'a command to run instead of a shell; put -- before it')
    .addOption(nameOption())
    .addHelpText('after', EXAMPLES)
    .action(async (text: string, command: readonly string[], { name }: ClusterFlags) => {
      const open = async ({ container, enter }: Place): Promise<void> => {
        const { docker } = await connect();
        const words = [enter ?? [], commandOrShell(command)].flat();
        exit(
          await withProcessStreams((streams) =>
            runShell(docker.getContainer(container), words, streams),
          ),
        );
      };
      const failed = name === undefined ? await failedMachinesHere() : undefined;
      await (failed === undefined
        ? open(placeOf(text, runningCluster(name, process.env)))
        : enterFailed(failed, text, open));
    });
}

interface Place {
  readonly container: string;
  readonly enter?: string;
}

/** The container of a service, or that of a whole machine with the program that enters it. */
function placeOf(text: string, cluster: Cluster): Place {
  const topology = topologyOf(cluster.spec);
  const { platform, machines } = topology;
  if (platform?.shellOf !== undefined) {
    const named = machines.find(({ name }) => name === text.split('/')[0]);
    return platform.shellOf(runOf(cluster), named?.name ?? serviceNamed(text, topology).machine);
  }
  const placed = serviceNamed(text, topology);
  return {
    container:
      platform?.containerOf?.(placed) ||
      serviceContainerName(machineContainerName(runOf(cluster), placed.machine), placed.service),
  };
}

function runOf({ name, daemon }: Cluster): string {
  if (daemon?.run !== undefined) return daemon.run;
  throw new UsageError(`${name} has no machines yet`, {
    hint: 'blackstart status shows its progress.',
  });
}

const commandOrShell = (command: readonly string[]): readonly string[] =>
  command.length === 0 ? SHELL : command;

/** Runs `act` with this process's streams. A terminal is put in raw mode to forward every key. */
async function withProcessStreams(
  act: (streams: Parameters<typeof runShell>[2]) => Promise<number>,
): Promise<number> {
  const { stdin, stdout, stderr } = process;
  const isTerminal = stdin.isTTY === true && stdout.isTTY === true;
  if (isTerminal) stdin.setRawMode(true);
  try {
    return await act({
      stdin,
      stdout,
      stderr,
      terminal: isTerminal ? () => ({ columns: stdout.columns, rows: stdout.rows }) : undefined,
      onResize: (listener) => stdout.on('resize', listener),
    });
  } finally {
    if (isTerminal) stdin.setRawMode(false);
    stdin.pause();
  }
}

const EXAMPLES = `
Examples:
  blackstart shell galera-1
  blackstart shell redis-2/redis -- redis-cli info replication

If no cluster is up, it opens a machine whose provisioning has failed (docs/guides/ansible.md#after-a-failed-task).`;

/** The machines whose provisioning has failed in this folder, unless a cluster is up. */
async function failedMachinesHere(): Promise<FailedMachines | undefined> {
  if (clusters(process.env).some(({ state }) => state === 'alive')) return undefined;
  for (const platform of platforms) {
    const found = (await platform.load()).failedMachines?.(process.cwd(), process.env);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Boots the machines from their saved disks while `open` runs. The user's changes stay on those disks. */
async function enterFailed(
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
