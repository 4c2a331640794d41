import type { NetworkPlan } from './network-plan.ts';
import type { PlatformPlan } from './platform-plan.ts';
/** A part of a Compose file as `docker compose config` prints it. A `$` is written as `$$`. */
export type Definition = Readonly<Record<string, unknown>>;

/** The files and profiles that make up a Compose project. */
export interface ComposeSource {
  /** Absolute paths. The folder of the first is the project's folder. */
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
  readonly profiles: readonly string[];
}

/** One container of a Compose service. */
export interface PlannedContainer {
  /** Unique in the project: the service's name, with a number if it has several replicas. */
  readonly id: string;
  readonly service: string;
  /** `CLIENTS` for a container that generates load. */
  readonly machine: string;
  readonly namespace: string;
  /** Folders that must be on the machine's disk, although no volume is mounted there. */
  readonly dataFolders: readonly string[];
}

/** A user's script, which forms the clusters after the containers have started. */
export interface PlannedScript {
  readonly path: string;
  /** The files and folders of which it gets a copy, including itself. */
  readonly paths: readonly string[];
}

/** A user's Compose project, placed on machines. It contains secrets, and is never stored. */
export interface ComposePlan extends PlatformPlan, NetworkPlan {
  readonly name: 'compose';
  readonly source: ComposeSource;
  /** The whole resolved project. */
  readonly project: Definition;
  readonly containers: readonly PlannedContainer[];
  /** The nodes of the systems that store data. */
  readonly storesData: readonly string[];
  /** The time that the containers get to start and become healthy. */
  readonly startWithinMs: number;
  readonly afterUp?: PlannedScript | undefined;
  /** The containers that are started after a boot, whatever their restart policy is. */
  readonly operatorStarts?: readonly string[];
  /** The passwords with which clients log in, by system. */
  readonly passwords: ReadonlyMap<string, readonly string[]>;
  /** The values that no report may show. */
  readonly secrets: readonly string[];
  /** Replaces them in a text, and whatever else looks like a password. */
  readonly mask: (text: string) => string;
}

const isCompose = (plan: PlatformPlan | undefined): plan is ComposePlan => plan?.name === 'compose';

export const composePlanOf = ({
  platform,
}: {
  readonly platform?: PlatformPlan;
}): ComposePlan | undefined => (isCompose(platform) ? platform : undefined);

/** A running process of the user's own client. */
export interface ClientProcess {
  /** Writes a line to its standard input. */
  send(line: string): void;
  /** Resolves when it has exited. */
  readonly ended: Promise<void>;
  /** Closes its standard input. */
  close(): void;
}

/** Starts a process in a client container. `onLine` returns false for a line that is no answer. */
export type StartClient = (
  service: string,
  onLine: (line: string) => boolean,
) => Promise<ClientProcess>;
