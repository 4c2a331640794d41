import type { Proof } from '../history/format/fault-events.ts';
import type { Instant, TickSource } from '../history/instant.ts';
import type { StartClient } from './compose-plan.ts';
import type { CacheLoss, CacheLossPolicy, MachineDisk } from './disk.ts';
import type { ImposeOptions, MachineNames, MachineNetwork, NetworkObserver } from './network.ts';
import type { Service } from './service.ts';

/** The clock error of a machine's services. */
export interface Skew {
  readonly jumpMs: number;
  /** Seconds gained per second. Negative if the clock runs slow. */
  readonly drift: number;
}

export interface PowerOffOptions extends ImposeOptions {
  /**
   * Available only if the run requested `faulty-disks`. Without it, the drive's cache is
   * battery-backed.
   */
  readonly cache?: CacheLossPolicy | undefined;
}

/** A power cut. Its instant is when the network went silent. */
export interface PowerCut extends Instant {
  /** What the drive reports as lost, if the `cache` option was set. */
  readonly cacheLoss?: CacheLoss | undefined;
}

export interface PowerOnOptions {
  /** `stopped` starts no service, as on a machine whose services are not enabled. */
  readonly services?: 'started' | 'stopped' | undefined;
}

/** How a new machine differs from the one that it replaces. */
export interface Replacement {
  readonly hostname: string | undefined;
  readonly address: 'same' | 'new';
}

/** What the kernel of a machine reports about it. */
export interface Identity {
  /** Differs after each replacement. */
  readonly id: string;
  readonly hostname: string;
  /** Its addresses, separated by spaces. */
  readonly address: string;
}

/** The data that a machine's services keep on its disk. They must not run while it is changed. */
export interface MachineData {
  /** The volumes with the data, in the order of the services. */
  readonly volumes: readonly string[];
  /** Whether any file that the services have written during the run is there. */
  exists(): Promise<boolean>;
  erase(): Promise<void>;
  /** Replaces the data of a machine with the same services, and erases it here. */
  moveTo(target: MachineData): Promise<void>;
}

/** The TCP traffic to count. */
export interface TrafficFilter {
  readonly forMs: number;
  /** By default, every port on which the machine listens. */
  readonly port?: number | undefined;
  /** The machines whose traffic is left out. */
  readonly notFrom?: readonly string[];
}

/** Bytes that arrived at a machine's own addresses, and at those that its services have added. */
export interface ReceivedBytes {
  readonly own: number;
  readonly virtual: number;
}

/**
 * A simulated server that loses power as a unit: one network namespace and address, one disk, and
 * its services.
 */
export interface Machine {
  readonly name: string;
  /** It changes if the machine is replaced, so read it for each new connection. */
  readonly address: string;
  /** Its host name, if it was replaced by a machine with a new one. It keeps its `name` in the run. */
  readonly hostname?: string | undefined;
  /** In a Compose project: the names and addresses that it got when it was replaced. */
  readonly newAliases?: readonly string[];
  /** Copied from its plan. */
  readonly outOfBand?: true;
  readonly services: readonly Service[];
  readonly network: MachineNetwork;
  readonly disk: MachineDisk;
  readonly data: MachineData;
  /** Absent unless the run has a name server. */
  readonly names?: MachineNames | undefined;
  /** Sends and receives test datagrams at the machine's address, independently of its services. */
  readonly vantage: NetworkObserver;
  /**
   * Cuts the power in three steps: drop all network traffic, snapshot the disk, kill the processes.
   * Data that was not synced is lost.
   */
  powerOff(options?: PowerOffOptions): Promise<PowerCut>;
  /** Stops the services in order, unmounts the disk, and then cuts the power. */
  shutDown(): Promise<Instant>;
  /**
   * Powers it on if it is off. It restores the link, mounts the disk (with journal replay), and
   * starts the services that were running.
   */
  powerOn(options?: PowerOnOptions): Promise<void>;
  hasPower(): boolean;
  /**
   * Gives it a new network stack and new containers, and leaves its disk alone. Does nothing if it
   * has power.
   */
  replace(replacement: Replacement): Promise<void>;
  identity(): Promise<Identity>;
  /** Flushes all writes so far to its disk. */
  sync(): Promise<void>;
  /**
   * Evidence that its services do not store their data on its disk. A power cut or disk fault would
   * then do less damage than in production. Absent if their data paths are known.
   */
  readonly missingData?: () => Promise<readonly Proof[]>;
  /**
   * Ticks for each of its packets that matches a pcap-filter(7) expression. Absent for attached
   * machines.
   */
  readonly packets?: (filter: string) => TickSource;
  /** In a Compose project: counts the bytes that its servers receive, except the harness's status checks. */
  readonly receivedBytes?: (filter: TrafficFilter) => Promise<ReceivedBytes>;
  /** In a Compose project: starts the user's own client, on the clients' side of the network. */
  readonly startClient?: StartClient;
  /**
   * Lowers or restores the CPU priority of its services. They yield to other clusters while they
   * are not being measured.
   */
  giveWay(yes: boolean): Promise<void>;
  /**
   * Skews its services' clock. A second call replaces the first, and `undefined` restores the
   * clock.
   */
  skew(skew: Skew | undefined): Promise<Instant>;
}

/** The name and address of a machine. A configuration file needs nothing else about its peers. */
export interface Host {
  readonly name: string;
  readonly address: string;
  /** Set if it was replaced by a machine with a new host name. */
  readonly hostname?: string | undefined;
}

/** The service of a system on a machine. */
export function serviceOf(machine: Machine, system: string): Service {
  const service = machine.services.find((candidate) => candidate.system === system);
  if (service === undefined) {
    throw new RangeError(`${machine.name} runs no ${system}`);
  }
  return service;
}

export function machineNamed(machines: readonly Machine[], name: string): Machine {
  const machine = machines.find((candidate) => candidate.name === name);
  if (machine === undefined) throw new RangeError(`the topology has no machine ${name}`);
  return machine;
}
