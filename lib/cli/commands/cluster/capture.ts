import { writeFileSync } from 'node:fs';
import { Command } from 'commander';
import { monotonicClock } from '../../../core/async/clock.ts';
import { takeSignals } from '../../../core/async/signals.ts';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { duration } from '../../../core/schema/duration.ts';
import { platformPlanOf } from '../../../model/scenario/topology.ts';
import { countPackets, startCapture } from '../../../platforms/docker/network/capture.ts';
import { runningCluster } from '../../../tools/by-hand/clusters.ts';
import { machineNamed } from '../../../tools/by-hand/services.ts';
import { topologyOf } from '../../../tools/by-hand/session-of.ts';
import { connect } from '../../connect-docker.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

interface CaptureFlags extends ClusterFlags {
  readonly for?: string;
  readonly write?: string;
  readonly json?: true;
}

/** `blackstart capture`: records a machine's traffic, as its peers see it, for Wireshark. */
export function captureCommand(): Command {
  return new Command('capture')
    .argument('<machine>', 'the machine whose traffic is captured, as its peers see it')
    .option('--for <duration>', 'how long to capture, such as 10s (default: until Ctrl-C)')
    .option('--write <file>', 'file to write (default: <machine>.pcap)')
    .addOption(nameOption())
    .option('--json', 'print the file name and the packet count as JSON')
    .addHelpText('after', '\nExamples:\n  blackstart capture galera-1 --for 10s')
    .action(async (text: string, flags: CaptureFlags) => {
      const cluster = runningCluster(flags.name, process.env);
      const topology = topologyOf(cluster.spec);
      if (!platformPlanOf(topology).parts.has.includes('interfaces')) {
        throw new UsageError(
          `capture: expected a cluster that Blackstart started, found the attached project ${cluster.name}`,
          {
            hint: 'To capture the traffic between its containers, run tcpdump -i br-<network> on this host.',
          },
        );
      }
      const machine = machineNamed(text, topology);
      const peers = topology.machines.map(({ name }) => name).filter((name) => name !== machine);
      const run = cluster.daemon?.run;
      if (run === undefined || peers.length === 0) {
        throw new UsageError(`expected a machine that has peers, found ${machine} alone`, {
          hint: 'Start a topology with several machines, and wait until blackstart status shows it running.',
        });
      }
      const forMs = parseCaptureDuration(flags.for);
      const file = flags.write ?? `${machine}.pcap`;
      // Create the file first, so that an unwritable path fails before the capture.
      write(file, Buffer.alloc(0));
      const { docker } = await connect();
      const capture = await startCapture(docker, { run, machine, peers });
      console.error(
        `capturing ${machine} at ${peers.join(', ')}${forMs === undefined ? '; Ctrl-C stops it' : ''}`,
      );
      await waitOrInterrupt(forMs);
      const captured = await capture.stop();
      write(file, captured);
      const packets = countPackets(captured);
      console.log(
        flags.json === true ? JSON.stringify({ file, packets }) : `${file}: ${packets} packets`,
      );
    });
}

function parseCaptureDuration(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const read = duration.safeParse(text);
  if (read.success) return read.data;
  throw new UsageError(`--for: expected a duration, found '${text}'`, { hint: 'For example 10s.' });
}

function write(file: string, bytes: Buffer): void {
  try {
    writeFileSync(file, bytes);
  } catch (cause) {
    throw new UsageError(`--write: expected a file that can be written, ${messageOf(cause)}`, {
      hint: 'Choose another path.',
      cause,
    });
  }
}

/** Waits for the given time, or until Ctrl-C. */
async function waitOrInterrupt(forMs: number | undefined): Promise<void> {
  const stopping = new AbortController();
  using _ = takeSignals(['SIGINT'], () => stopping.abort());
  const longestMs = 24 * 3_600_000;
  await monotonicClock.sleep(forMs ?? longestMs, stopping.signal).catch(() => 'stopped by Ctrl-C');
}
