import { Command } from 'commander';
import type Docker from 'dockerode';
import { UsageError } from '../../../core/errors/errors.ts';
import { type Cluster, runningCluster } from '../../../features/by-hand/clusters.ts';
import { type MachineService, serviceNamed } from '../../../features/by-hand/services.ts';
import { topologyOf } from '../../../features/by-hand/session-of.ts';
import { serviceContainer } from '../../../platforms/docker/api/container-names.ts';
import { runShell } from '../../../platforms/docker/api/shell.ts';
import { connect } from '../../connect-docker.ts';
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
      const cluster = runningCluster(name, process.env);
      const topology = topologyOf(cluster.spec);
      const placed = serviceNamed(text, topology);
      const { docker } = await connect();
      const id = topology.platform?.containerOf?.(placed);
      const container = id ? docker.getContainer(id) : containerOf(cluster, placed, docker);
      exit(
        await withProcessStreams((streams) =>
          runShell(container, commandOrShell(command), streams),
        ),
      );
    });
}

/** The service's container in the cluster's run. */
function containerOf(
  { name, daemon }: Cluster,
  placed: MachineService,
  docker: Docker,
): Docker.Container {
  if (daemon?.run !== undefined) return serviceContainer(docker, daemon.run, placed);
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
  blackstart shell redis-2/redis -- redis-cli info replication`;
