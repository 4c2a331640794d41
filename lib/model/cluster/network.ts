import type { Instant } from '../../history/instant.ts';

/** The harness and its clients, as a peer of the machines. */
export const CLIENTS = 'clients';

/** How a link degrades its packets. Fractions are 0 to 1. */
export interface LinkQuality {
  readonly delayMs: number;
  /** The delay varies uniformly by up to this much around `delayMs`. */
  readonly jitterMs: number;
  readonly loss: number;
  readonly duplicate: number;
  /** The fraction of packets that are not delayed and so overtake the others. */
  readonly reorder: number;
  /** The fraction of packets with one flipped bit. */
  readonly corrupt: number;
  /** Undefined is unlimited. */
  readonly kbitPerSecond: number | undefined;
}

/**
 * A rule for a machine's network traffic. `from` and `to` are peer names, and may include CLIENTS.
 * The rules of one machine are cumulative.
 */
export type NetworkRule =
  /** Every frame in and out is dropped, ARP included. */
  | { readonly kind: 'silence' }
  /**
   * Frames from and to these peers are dropped, except ARP with `arp: 'passes'`. Both ends of a link
   * need the rule: only the receiver can drop multicast, or a frame for a virtual MAC address.
   */
  | {
      readonly kind: 'drop';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly arp?: 'passes';
    }
  /** Every TCP segment from and to this port of the machine is answered with RST. */
  | { readonly kind: 'reset'; readonly port: number }
  /** Every TCP connection with these peers is aborted, and new ones are answered with RST. */
  | { readonly kind: 'reset-peers'; readonly peers: readonly string[] }
  /** The machine's network interfaces are down, and its routes through them are gone. */
  | { readonly kind: 'link-down' }
  /** Harms no traffic. Every machine needs it while a `quality` rule must distinguish between peers. */
  | { readonly kind: 'identify' }
  /** Degrades the link from the machine to these peers. */
  | { readonly kind: 'quality'; readonly to: readonly string[]; readonly quality: LinkQuality };

/** The network of one machine. */
export interface MachineNetwork {
  /** Applies a rule under a unique name, optionally not before a given clock time. */
  impose(name: string, rule: NetworkRule, options?: ImposeOptions): Promise<Instant>;
  /** Removes a rule. Does nothing if there is none of that name. */
  lift(name: string): Promise<Instant>;
  /** Whether the kernel's packet filter lists a rule of that name. It does not list one that only degrades a link. */
  hasRule(name: string): Promise<boolean>;
  /** The longest time for which its rules together hold a packet back. */
  longestDelayMs(): number;
}

/** A machine's own network interfaces. The rules `link-down` and `reset-peers` need them. */
export interface MachineInterfaces {
  /** Its established TCP connections with these peers, each as `<local end> <remote end>`. */
  connectionsWith(peers: readonly string[]): Promise<readonly string[]>;
  /** All of them, whatever their addresses are. */
  allConnections?(): Promise<readonly string[]>;
  /** Whether the kernel reports that its network interfaces are up. */
  isLinkUp(): Promise<boolean>;
}

/** The delays of several rules add up. */
export const longestDelayOf = (rules: Iterable<NetworkRule>): number =>
  [...rules].reduce(
    (sum, rule) =>
      sum + (rule.kind === 'quality' ? rule.quality.delayMs + rule.quality.jitterMs : 0),
    0,
  );

/** How a name server fails for a name. */
export type DnsFailure = 'nxdomain' | 'refused' | 'timeout' | 'old-address';

/** The names of one machine in the run's DNS. */
export interface MachineNames {
  /** Makes every lookup of these names fail, until `restore` is called with the same id. */
  fail(id: string, failure: DnsFailure): Promise<Instant>;
  restore(id: string): Promise<void>;
  /**
   * Looks one of the names up from another machine. The answer is an address, `nxdomain`, `refused`
   * or `timeout`. Undefined if no other machine can resolve any of them.
   */
  lookUp(): Promise<{ readonly name: string; readonly answer: string } | undefined>;
}

export interface ImposeOptions {
  /** Lets a fault take effect on several machines at the same time. */
  readonly notBefore?: number | undefined;
}

/** A received test datagram. */
export interface Receipt {
  /** Address of the sender. */
  readonly from: string;
  /** Its position among the datagrams with the same token, from 0. */
  readonly sequence: number;
  readonly sentAt: number;
  readonly receivedAt: number;
  readonly intact: boolean;
}

export interface Datagrams {
  readonly token: number;
  readonly count: number;
  readonly gapMs: number;
  readonly bytes: number;
  /**
   * `second` sends from an IP and a MAC address that no machine was given, as a container in the machine
   * would. `second-to-all` broadcasts those, and `both` alternates. Default: the observer's own address.
   */
  readonly source?: 'second' | 'second-to-all' | 'both';
}

/** A point in the network that sends and receives test datagrams, to prove network faults. */
export interface NetworkObserver {
  readonly name: string;
  readonly address: string;
  /** Set if it can send from another `source`. */
  readonly hasSecondAddress?: true;
  /** Whether both share a network. Absent if all machines are in one network. */
  readonly meets?: (other: Pick<NetworkObserver, 'name'>) => boolean;
  /** Resolves when it can send and receive. Absent if it always can. */
  readonly ready?: () => Promise<void>;
  /** Opens its firewall for datagrams from another observer. Absent if it has none. */
  readonly admit?: (from: Pick<NetworkObserver, 'name' | 'address'>) => Promise<void>;
  /** Resolves when the last datagram has been sent. Only the receiver knows whether any arrived. */
  send(to: NetworkObserver, datagrams: Datagrams): Promise<void>;
  /** The datagrams with this token that arrived since the last call. */
  heard(token: number): Promise<readonly Receipt[]>;
}

/** The directions that have carried datagrams in one probe. */
export interface OpenLinks {
  readonly own: ReadonlySet<string>;
  /** From second addresses of the machines. */
  readonly second: ReadonlySet<string>;
}
