import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { HarnessError } from '../../../core/errors/errors.ts';
import { machineContainer } from '../api/container-names.ts';
import { demultiplex } from '../api/demultiplex.ts';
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
  const address = await linkAddress(machineContainer(docker, run, machine));
  const command = tcpdump(['-i', 'eth0', '-U', '-w', '-', `ether host ${address}`]);
  const captures = await Promise.all(
    peers.map(async (peer) => {
      const process = await machineContainer(docker, run, peer).exec({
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

/**
 * The MAC address on the container's only network. IP addresses may move, but this one does not.
 */
async function linkAddress(container: Docker.Container): Promise<string> {
  const { Name, NetworkSettings } = await container.inspect();
  const [network] = Object.values(NetworkSettings.Networks);
  if (network?.MacAddress) return network.MacAddress;
  throw new HarnessError('CAPTURE', `expected a network of ${Name}, found none`, {
    hint: 'blackstart status shows whether it is up.',
  });
}
