import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { HarnessError } from '../../../core/errors/errors.ts';
import { machineContainer } from '../api/container-names.ts';
import { demultiplex } from '../api/demultiplex.ts';
import { exec } from '../api/exec.ts';
import { mergePcap } from './merge-pcap.ts';
import { tcpdump } from './tcpdump.ts';

export interface CaptureOptions {
  readonly run: string;
  readonly machine: string;
  /** The other machines, on which its traffic is captured. */
  readonly peers: readonly string[];
}

/** A running packet capture. */
export interface Capture {
  /** Stops the capture and returns a pcap file for tcpdump or Wireshark. */
  stop(): Promise<Buffer>;
}

/**
 * Captures the traffic between a machine and its peers. It runs on the peers, so it excludes
 * packets that a rule dropped on their way out of the machine. It always ends with this process.
 */
export async function startCapture(
  docker: Docker,
  { run, machine, peers }: CaptureOptions,
): Promise<Capture> {
  const own = await linkOf(docker, machineContainer(docker, run, machine));
  const captures = await Promise.all(
    peers.map(async (peer) => {
      const container = machineContainer(docker, run, peer);
      const { device } = await linkOf(docker, container);
      // A virtual IP may move, but the MAC address does not. A peer in another subnet sees only the IP address.
      const command = tcpdump([
        '-i',
        device,
        '-U',
        '-w',
        '-',
        `ether host ${own.mac} or ip host ${own.address}`,
      ]);
      const process = await container.exec({
        Cmd: [...command],
        AttachStdin: true,
        AttachStdout: true,
        AttachStderr: true,
      });
      const stream = await process.start({ hijack: true, stdin: true });
      const [output, error] = demultiplex(docker, stream);
      error?.resume();
      return { stream, captured: output === undefined ? undefined : buffer(output) };
    }),
  );
  return {
    stop: async () => {
      for (const { stream } of captures) stream.end();
      const all = await Promise.all(captures.map(({ captured }) => captured));
      return mergePcap(all.filter((one) => one !== undefined));
    },
  };
}

/** The first interface of a machine. Docker does not know those of a private network. */
async function linkOf(
  docker: Docker,
  container: Docker.Container,
): Promise<Readonly<Record<'device' | 'mac' | 'address', string>>> {
  const { output } = await exec(docker, container, ['ip', 'address', 'show', 'type', 'veth']);
  const [, device, mac, address] =
    /^\d+: ([^@:]+).*?link\/ether (\S+).*?inet ([\d.]+)/s.exec(output) ?? [];
  if (device && mac && address) return { device, mac, address };
  throw new HarnessError('CAPTURE', `expected a network of ${container.id}, found none`, {
    hint: 'blackstart status shows whether it is up.',
  });
}
