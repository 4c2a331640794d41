import type { PlannedScript } from './plan.ts';

/** An IPv4 address of a project, with a TCP port. */
export interface SocketAddress {
  readonly address: string;
  readonly port: number;
}

/** What the kernel reports about a running container. */
export interface ContainerView {
  readonly id: string;
  /** The TCP ports on which it listens, with each address on which it does. Loopback is left out. */
  readonly listeners: readonly SocketAddress[];
  /** The open TCP connections that it has made. */
  readonly connections: readonly (SocketAddress & { readonly fromPort: number })[];
  /** The ports that its service or its image declares. */
  readonly declaredPorts: readonly number[];
  /** The names of its processes. */
  readonly programs: readonly string[];
  /** Whether one of its scripts is in a `sleep` that will end soon. */
  readonly isSleeping: boolean;
}

export interface TraceOptions {
  /** The id of the container whose traffic is watched. */
  readonly from: string;
  /** Here, an address may also be a subnet, or `::1`. */
  readonly to: readonly SocketAddress[];
  /** Connections to these are refused meanwhile. */
  readonly blocked: readonly SocketAddress[];
  /** Smaller packets, such as those of health checks, do not count. */
  readonly leastBytes: number;
}

/** Looks into a running project, of which nothing but its containers is known. */
export interface Inspector {
  containers(): Promise<readonly ContainerView[]>;
  /** Runs `act`, and returns those of `to` to which the container has sent packets meanwhile, with their total size. */
  trace(
    options: TraceOptions,
    act: () => Promise<unknown>,
  ): Promise<readonly (SocketAddress & { readonly bytes: number })[]>;
  /** Replaces the plan's `reachable` addresses, so that the harness can connect to virtual IPs. */
  forward(reachable: readonly string[]): Promise<void>;
  runScript(script: PlannedScript): Promise<void>;
}
