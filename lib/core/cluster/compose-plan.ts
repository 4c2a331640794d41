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

/** One network of a project. It exists only between the machines of a run. */
export interface PlannedNetwork {
  readonly name: string;
  readonly prefixLength: number;
  /** The address from which the harness's clients connect. It is also the default route. */
  readonly gateway: string;
  /** Addresses that no container is given, such as a virtual IP. */
  readonly reserved: readonly string[];
  readonly mtu: number;
}

export interface PlannedInterface {
  readonly device: string;
  readonly network: string;
  readonly address: string;
  readonly mac: string;
  /** The names that resolve to this address in this network. A reverse lookup gives the first. */
  readonly names: readonly string[];
}

/** A network namespace: that of one container, or that of a machine for host networking. */
export interface PlannedNamespace {
  readonly id: string;
  /** `CLIENTS` for a container that generates load. */
  readonly machine: string;
  readonly hostname: string;
  readonly domainname: string | undefined;
  readonly interfaces: readonly PlannedInterface[];
  /** Its networks, in the order in which a name is looked up. The first that has the name answers. */
  readonly lookupOrder: readonly string[];
  /** Entries for /etc/hosts. */
  readonly hosts: readonly (readonly [name: string, address: string])[];
  readonly dnsSearch: readonly string[];
  readonly dnsOptions: readonly string[];
  readonly sysctls: Readonly<Record<string, string>>;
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
export interface ComposePlan extends PlatformPlan {
  readonly name: 'compose';
  readonly source: ComposeSource;
  /** The whole resolved project. */
  readonly project: Definition;
  readonly containers: readonly PlannedContainer[];
  readonly networks: readonly PlannedNetwork[];
  readonly namespaces: readonly PlannedNamespace[];
  /** The project's addresses to which the harness can connect. See `harnessAddress`. */
  readonly reachable: readonly string[];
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
