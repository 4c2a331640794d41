import type { Capability } from './capability.ts';
import type { Fact } from './history.ts';
import type { Host } from './machine.ts';
import type { System } from './system.ts';

/** A service before there is a container: what to run, with which files, on one machine. */
export interface ServicePlan {
  readonly name: string;
  readonly system: string;
  /** A folder under images/, or the path of somebody's own. */
  readonly image: string;
  readonly port: number;
  /**
   * What only the harness can know, for images and files that take it from there. `all` are the
   * machines of the topology that it was planned in, whatever else runs on them.
   */
  readonly environment: (self: Host, all: readonly Host[]) => Readonly<Record<string, string>>;
  /** The operator's configuration, if any: every file of a folder, as it is, to a folder in the container. */
  readonly config?: ServiceConfig;
  /** Linux capabilities beyond the engine's default, for example NET_ADMIN to hold a virtual address. */
  readonly capabilities?: readonly string[];
  /** Whether it refuses a SIGTERM while it can't obey, and then forgets it: it is asked again until it ends. */
  readonly forgetsSigterm?: true;
  /** Whether it is in its machine's table of processes, for whoever looks for a program by its name (`killall -0`, `pidof`). */
  readonly seesProcesses?: true;
  /** What its machine's kernel must be set to, as sysctl(8) has it: of the network namespace only. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** Folders that lie on the machine's disk; they begin with what the image has there. */
  readonly data: readonly string[];
  /** A folder that all services which name one have in common, as a disk array: no power cut takes anything from it. */
  readonly sharedFolder?: string;
  /** Whether it may mount file systems that run in user space. It gets no block device, and /proc/sys stays read-only. */
  readonly mountsFuse?: true;
  /** The size of /dev/shm, where the engine's 64 MiB are too few. */
  readonly sharedMemoryMiB?: number;
  /** The same, as arguments: they win over any file. */
  readonly arguments: (self: Host, all: readonly Host[]) => readonly string[];
  /** What it needs at most, for the preflight. */
  readonly memoryMiB: number;
}

export interface ServiceConfig {
  readonly folder: string;
  /** Folders whose files come on top, one after another: new ones, or in place of those before. */
  readonly overlays?: readonly string[];
  readonly target: string;
  /** Of files that several systems share: the name under which profiles and `--config` have them. */
  readonly of?: string;
  /** Of a product without a reader: the paths that it reads, and the same in words. */
  readonly reads?: { readonly paths: RegExp; readonly inWords: string };
}

/** The name under which profiles and `--config` have a service's files. */
export const configuredAs = ({ system, config }: ServicePlan): string => config?.of ?? system;

export interface MachinePlan {
  readonly name: string;
  /** Further names under which every machine finds it, as a file of hosts gives them. */
  readonly aliases?: readonly string[];
  /** Whether it has a network of its own at a site, as a power switch has: only a blow that names it meets it, or cuts the way to it. */
  readonly outOfBand?: true;
  /** `off` mounts its ext4 with nobarrier: nothing is ever flushed from the cache of its drive. */
  readonly barriers?: 'on' | 'off';
  readonly services: readonly ServicePlan[];
}

/** Systems placed on machines. */
export interface Topology {
  readonly name: string;
  readonly settings: Readonly<Record<string, Fact>>;
  readonly machines: readonly MachinePlan[];
  /** What its machines must offer, whatever the faults are. */
  readonly needs?: readonly Capability[];
  readonly systems: readonly System[];
}
