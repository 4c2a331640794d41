import type { Clock } from '../../core/async/clock.ts';
import type { Progress } from '../../core/async/progress.ts';
import type { UnreadableAnswer } from '../../core/errors/unreadable-answer.ts';
import type { Fact, Json, OperationError } from '../../history/format/values.ts';
import type { BulkData } from '../cluster/bulk-data.ts';
import type { HealthCheck } from '../cluster/health-check.ts';
import type { Host, Machine } from '../cluster/machine.ts';
import type { Roster } from '../cluster/roster.ts';
import type { Fencing, FencingContext } from './fencing.ts';

/** The state that one machine reports. */
export interface Observation {
  readonly reachable: boolean;
  /** `unknown` if Blackstart has no way to ask the product for its role. */
  readonly role: 'primary' | 'replica' | 'none' | 'unknown';
  /**
   * The members of its cluster as it reports them, including itself. Split brain means that two
   * machines report the primary role at the same time, with no member in common.
   */
  readonly members: readonly string[];
  /**
   * Whether it responds to requests addressed to it through another system, such as a message
   * broker. Null if that cannot be determined now. Absent if it is not checked.
   */
  readonly answers?: boolean | null;
  /** The exclusive resources that it owns, such as virtual IPs. Absent if the role implies them. */
  readonly holds?: readonly string[];
  /**
   * Set if the node has left its cluster. It then counts as down, even though the other nodes have
   * a primary. The text describes its state, and reports print it after the words "it responded,
   * but".
   */
  readonly outside?: string;
  /** Set if its settings show that it will not return by itself. */
  readonly needsOperator?: true;
  /**
   * The progress of a node that is still recovering, such as the position that it has applied or
   * the bytes that it has loaded. Each new highest value extends the wait for recovery.
   */
  readonly catchingUp?: number;
  /** The retired machines that it still counts as voters, unless the system's redundancy shows them. */
  readonly retiredVoters?: readonly string[];
  /** Set by the run for a new node that has not been seen in its cluster yet. */
  readonly isJoining?: true;
  /** Set if the node cannot be asked for its role, so that only another node reports it. */
  readonly isIndirect?: true;
  /** Set for a primary that is expected to give up its role at any moment. Its `role` is `unknown`. */
  readonly isSteppingDown?: true;
  /** Set if a cluster manager gives it its role. A manager must stop or fence one primary before it starts the next. */
  readonly isManaged?: true;
  /** Set while it sends its whole state to another node. */
  readonly isDonor?: true;
  /**
   * For a replica that receives nothing: by its own settings, the longest time until it notices
   * that its source is silent and connects again. Absent if it will not try again.
   */
  readonly retriesWithinMs?: number;
  /** The error that the status check got, in the words of the driver or the server. */
  readonly error?: string;
  /** Set if the node has rejected the login or the TLS handshake of the status check. */
  readonly isRefused?: true;
  /**
   * Set if one of its answers could not be parsed. If that persists, the other fields say nothing
   * about the node.
   */
  readonly unreadable?: UnreadableAnswer;
  readonly state: Readonly<Record<string, Fact>>;
}

/** Polls one machine through the product's own protocol, over a dedicated connection. */
export interface Watcher extends AsyncDisposable {
  /** Never rejects. A machine that does not respond is reported as unreachable. */
  observe(): Promise<Observation>;
}

export interface Redundancy {
  readonly full: boolean;
  readonly detail: string;
  /**
   * False if redundancy cannot be determined. `full` then means only that the state is as it was at
   * first. Never recorded.
   */
  readonly known?: false;
  /** Set if all nodes are in place, and it is their layout that lacks redundancy. Never recorded. */
  readonly isFormed?: true;
  /**
   * Set if redundancy is full, except for a side effect of Blackstart's own read. The run waits for
   * that effect to end.
   */
  readonly isProvisional?: true;
}

/** One operation of a workload's data model, with its argument. */
export interface Operation {
  readonly f: string;
  readonly value: Json;
}

/** `fail` means that the operation certainly did not happen. Any uncertain outcome is `info`. */
export type Outcome =
  | { readonly type: 'ok'; readonly machine: string; readonly value?: Json }
  | {
      readonly type: 'fail' | 'info';
      readonly error: OperationError;
      readonly machine?: string;
      readonly value?: Json;
    };

/** A client with its own connection, which reconnects as real clients do. */
export interface Client extends AsyncDisposable {
  /**
   * Never rejects. It settles at the latest after the queueing timeout plus the response timeout.
   */
  invoke(operation: Operation): Promise<Outcome>;
  /** Set if it sends one operation at a time, so that the response time limits its rate. */
  readonly isSerial?: true;
  /**
   * Opens a further connection to the server that it would use, and logs in. Rejects with the refusal, or after
   * its timeout. The caller closes it.
   */
  readonly connect?: (() => Promise<IdleConnection>) | undefined;
  /** After a failover: moves to the server that a new client would use. Resolves to whether it has a new connection. */
  readonly startOver?: () => Promise<boolean>;
}

/** A connection that is only kept open. */
export interface IdleConnection {
  /** How many connections its server counts for it, if that is not one. */
  readonly sockets?: number | undefined;
  readonly broken: boolean;
  /** A request that changes nothing. Without one, a connection whose server is gone may look open. */
  ping?(): Promise<unknown>;
  destroy(): void;
}

export interface WorkloadClientOptions {
  readonly clock: Clock;
  readonly clientIndex: number;
  /** The timeout for queueing, and again for the response. */
  readonly timeoutMs: number;
  readonly settings: WorkloadSettings;
}

/** The `settings` of a workload, which its data model needs. */
export type WorkloadSettings = Readonly<Record<string, Fact>>;

/** A workload before the run, with the machines of its system and the texts of their files by name. */
export interface PlannedLoad {
  readonly settings: WorkloadSettings;
  readonly machines: readonly string[];
  readonly files: ReadonlyMap<string, string>;
}

/** The servers that a workload may not reach, the reason, and what the user can do. */
export interface MissedServers {
  readonly machines: readonly string[];
  readonly because: string;
  readonly hint: string;
}

/**
 * A final read rejects with this error for a healthy node that is not meant to have the latest
 * data.
 */
export class ReadSkipped extends Error {}

/** How a system implements one data model. */
export interface DataModel {
  /**
   * Why it cannot run a workload with these settings, as a sentence. Absent if it supports all
   * settings.
   */
  readonly refuses?: (settings: WorkloadSettings) => string | undefined;
  /**
   * For a system that assigns each key to one server: the servers that this load may never reach.
   */
  readonly misses?: (load: PlannedLoad) => MissedServers | undefined;
  /**
   * Whether a machine stores the written data, and so gets a final read. By default, every machine
   * does.
   */
  readonly keeps?: (machine: string) => boolean;
  /**
   * The shard whose part of a set a machine stores, as the running cluster reports it. Null if it
   * stores nothing, as an arbiter. By default, and with undefined, it stores everything.
   */
  readonly shardOf?: (machine: string) => string | null | undefined;
  /** Measures that cannot find anything, given how it stores data, each with the reason. */
  readonly notApplicable?: Readonly<Record<string, string>>;
  /**
   * Set if its clients disconnect when their load stops, because they may be using all connections
   * that a server allows.
   */
  readonly disconnectsAfterLoad?: true;
  /**
   * For a set: set if a `read` whose value is a list of ranges `[from, until]` returns only the
   * elements in them. Without it, the size of the set is limited.
   */
  readonly readsRanges?: true;
  /** The options of its workload if the user names none, for a system that the usual ones do not suit. */
  readonly usualLoad?: Readonly<Record<string, number>>;
  /** Creates what the operations need (a table, a queue), once, on the formed cluster. */
  prepare(machines: readonly Machine[], settings: WorkloadSettings): Promise<void>;
  open(machines: readonly Machine[], options: WorkloadClientOptions): Client;
  /**
   * Reads all data from this machine itself, after it has caught up with its peers. Absent if the
   * data model stores nothing for a final read.
   */
  readonly readAll?: (machine: Machine, settings?: WorkloadSettings) => Promise<readonly Json[]>;
  /**
   * Like `readAll`, but does not wait for the peers. It reads a node that is about to be rebuilt.
   * Without it, the assertions on such a node's data are unknown.
   */
  readonly readAsItIs?: (machine: Machine) => Promise<readonly Json[]>;
}

export interface FormOptions {
  readonly clock: Clock;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
  /** Whether this host is overloaded. If so, the cluster gets more time to form. */
  readonly isHostBusy?: (() => boolean) | undefined;
  /**
   * Must be awaited before a node's data is replaced. It reads that data, and records the repair as
   * `rebuilt <machine> <how>`. Absent before the load, when a node has nothing to lose.
   */
  readonly beforeRebuild?: (machine: Machine, how: string) => Promise<void>;
}

/** Uses network traffic to find the nodes that serve clients. */
export interface Traffic {
  /** The bytes that clients and proxies send to each machine's node in this time. */
  count(machines: readonly Machine[], forMs: number): Promise<ReadonlyMap<string, number>>;
  /** Whether it would also count status checks, which must then pause. */
  readonly includesPolls: boolean;
}

/** The keys of a state, each with the values that it can have. A value that ends in `*` has details after that text. */
export type States = Readonly<Record<string, readonly string[] | 'any'>>;

/** Keys of a state whose values are not known in advance, such as numbers and names. */
export const anyValueOf = (...keys: readonly string[]): States =>
  Object.fromEntries(keys.map((key) => [key, 'any']));

/** How to run one product: form a cluster, poll the state of its nodes, and send it operations. */
export interface System {
  readonly name: string;
  /** Logs in at the node on a machine, as a client does. A node that accepts this is not down, even without a status. */
  readonly logInAt?: (machine: Machine) => Promise<unknown>;
  /**
   * The systems that must be running before it is formed, and that are stopped after it. By
   * default, all systems before it in the topology.
   */
  readonly after?: readonly string[];
  /** The built-in images that its clients need. */
  readonly images?: readonly string[];
  /** The roles that its machines can report. By default, they may report either. */
  readonly roles?: readonly ('primary' | 'replica')[];
  /** What its machines can report in their state. Absent for a user's own product, which may report anything. */
  readonly states?: States;
  /** Set if it may have a primary that Blackstart cannot see. */
  readonly hidesRoles?: true;
  /** Called before it is formed, in a run whose members can change. */
  readonly follow?: ((roster: Roster) => void) | undefined;
  /** Its parts that need the addresses of one run, or keep its state. Several runs may share a topology. */
  readonly inRun?: (machines: readonly Machine[]) => Partial<System>;
  /** Starts every service that is not running and waits until redundancy is full. */
  form(machines: readonly Machine[], options: FormOptions): Promise<void>;
  /**
   * For a product that may need an operator after a fault: does what its manual says, so that every
   * node can be read. It runs after the load has stopped. It returns one sentence for each action,
   * except for the rebuilds, which `beforeRebuild` has recorded.
   */
  readonly repair?: (
    machines: readonly Machine[],
    options: FormOptions,
  ) => Promise<readonly string[]>;
  /** Fills the formed cluster with data, once, so that a resynchronisation takes real time. */
  readonly preload?: (machines: readonly Machine[], options: FormOptions) => Promise<void>;
  /** Reads and writes bulk data. Absent if the system cannot be filled with it. */
  readonly bulk?: BulkData;
  /** How much is written through `bulk` before the load starts. */
  readonly preloadMiB?: number;
  /** Set if the user has declared that it may lose its data. No setting of a server implies that. */
  readonly isCache?: true;
  /** Stops every service cleanly, in the order that lets `form` start them again. */
  stop(machines: readonly Machine[], options: FormOptions): Promise<void>;
  /**
   * Polls one machine. `all` is the machines of the system, to name its peers. The last argument is
   * all machines of a run under load.
   */
  watch(machine: Machine, all: readonly Machine[], allHosts?: readonly Host[]): Watcher;
  /** The minimum poll interval in ms, for a system that has no roles and is expensive to poll. */
  readonly minPollIntervalMs?: number;
  /** Derives its redundancy from the states that its machines report. */
  redundancy(observations: ReadonlyMap<string, Observation>): Redundancy;
  /**
   * Replaces `redundancy` in a run without a workload on this system, if that needs objects that a
   * workload creates.
   */
  readonly redundancyWithoutLoad?: System['redundancy'];
  /** Checks for what neither its redundancy nor its clients show. `operations` has the first of each of its workloads. */
  readonly healthChecks?: (
    machines: readonly Machine[],
    operations: readonly Operation[],
  ) => Promise<readonly HealthCheck[]>;
  /** For a power switch: executes the fencing requests of machines while the cluster is running. */
  readonly fencing?: (context: FencingContext) => Fencing;
  /**
   * Notes for the report, such as a missing privilege, one sentence each. Called after the system
   * has formed.
   */
  readonly notes?: () => readonly string[];
  /** Asks a node once, before the first fault. Reports show the answer beside a failure, and the gate compares it. */
  readonly keySettings?: (machine: Machine) => Promise<KeySettings>;
  /** Asks a node for the name and the version of its product, for the error about an unreadable answer. */
  readonly product?: (machine: Machine) => Promise<string>;
  /** For a user's deployment: masks the project's secrets in a text. */
  readonly mask?: (text: string) => string;
  /** By default, all its services are nodes, and clients connect to them. */
  readonly parts?: SystemParts;
  /** For a system whose clients do not know which node answers. */
  readonly traffic?: Traffic | undefined;
  readonly dataModels: Readonly<Record<string, DataModel>>;
}

/** The services that the load of a system needs, each as `machine/service`, or by the name that it has on all machines. */
export interface SystemParts {
  /** The services that answer its operations. */
  readonly nodes: readonly string[];
  /** The proxies that clients connect to, which may belong to another system. */
  readonly proxies?: readonly string[];
  /** Set if its nodes share nothing and start from the same files, so that a fault on one tests them all. */
  readonly areAlike?: true;
}

/** The few settings that usually decide whether writes are lost, and how a cluster recovers. */
export type KeySettings = Readonly<Record<'loss' | 'recovery', Readonly<Record<string, unknown>>>>;

/** The machines that run a service of a system. */
export const machinesWith = (system: string, all: readonly Machine[]): readonly Machine[] =>
  all.filter(({ services }) => services.some((service) => service.system === system));

/** A system of a topology as one run uses it, given all machines of that run. */
export const systemInRun = (system: System, all: readonly Machine[]): System => ({
  ...system,
  ...system.inRun?.(machinesWith(system.name, all)),
});
