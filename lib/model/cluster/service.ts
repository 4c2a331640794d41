import type { Fact } from '../../history/format/values.ts';
import type { Instant } from '../../history/instant.ts';
import type { ClusterManager } from './fencing/cluster-manager.ts';
import type { CheckHealth } from './health-check.ts';
import type { Worker } from './processes.ts';
import type { ServiceUpgrade } from './upgrade.ts';

/** The current state of a service according to its platform, not according to the product. */
export interface ServiceState {
  readonly running: boolean;
  /** The pid of the main process in the platform's numbering. 0 if it is not running. */
  readonly pid: number;
  /** Undefined until it has exited once. 137 is SIGKILL. */
  readonly exitCode: number | undefined;
  /** Whether the kernel's OOM killer ended it. */
  readonly outOfMemory: boolean;
  /** When its process was last started, in ms of wall time; absent if it never was. */
  readonly startedAt?: number;
  /** When its process ended, in ms of wall time; absent while it runs. */
  readonly endedAt?: number;
  /** Set if it is a one-off job that has done its work, or waits for its socket. It is not down. */
  readonly finished?: true;
  /** Set if it may be such a job: it has no known port, and an exit with code 0 would be its end. */
  readonly mayFinish?: true;
  /** Why it is not started when its machine has power again. Absent if it is. */
  readonly notRestarted?: string;
  /** Why its supervisor does not restart it after its exit. Absent while it runs, or if a restart is due. */
  readonly leftDown?: string | undefined;
  /** Set if it has exited by itself since it was started after a fault. */
  readonly lastExit?: OwnExit | undefined;
  /**
   * Further details from the platform. `container` is `running`, `paused`, `starting` until a supervisor
   * considers it ready, or `restarting` while it waits for its restart policy.
   */
  readonly facts?: Readonly<Record<string, Fact>>;
}

/** An exit of a service that no fault has ordered. */
export interface OwnExit {
  /** Counts from 1 after each start by Blackstart. */
  readonly number: number;
  readonly code: number | undefined;
  /** A clock time. */
  readonly at: number;
  /** How long the process had run. */
  readonly afterMs: number;
}

/** The result of a connection attempt from outside the machine. */
export type ConnectResult = 'accepts' | 'refuses' | 'silent';

/** The result of a command in a container. */
export interface ExecResult {
  readonly exitCode: number;
  /** Standard output and standard error, interleaved. */
  readonly output: string;
}

/** A user's command: a program with its arguments, or the text of a script. */
export type UserCommand = { readonly argv: readonly string[] } | { readonly script: string };

export interface RunCommandOptions {
  /** The command is killed after this time. */
  readonly withinMs: number;
  /** By default, the user of the service's container. */
  readonly user?: string | undefined;
  /** Runs it in a temporary container with the image, the files and the network of the service. */
  readonly offline?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface CommandResult {
  /** Undefined if the command was killed at its time limit. */
  readonly exitCode: number | undefined;
  /** The end of its standard output and standard error. */
  readonly output: string;
  /** The files that an offline command has changed, and that the service will not see. */
  readonly discarded?: readonly string[];
}

/** What one start of a service gets on top of its usual arguments and variables. */
export interface StartChanges {
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

/** The resource limits of a service. Undefined means no limit. */
export interface Limits {
  /** In CPUs: 0.1 is a tenth of one. */
  readonly cpus?: number | undefined;
  readonly memoryMiB?: number | undefined;
}

/** Limits the CPU and the memory of a service. */
export interface ServiceLimits {
  set(limits: Limits): Promise<void>;
  /** The limit that the kernel enforces now. Undefined if there is none. */
  memoryMiB(): Promise<number | undefined>;
  /** Runs a busy loop next to its process for `forMs`, and returns how many CPUs the loop got. */
  cpuShare(options: { readonly forMs: number }): Promise<number>;
}

/** Pauses a service. */
export interface ServiceFreezer {
  /** Freezes all its processes. Connections stay open, but nothing responds. */
  pause(): Promise<void>;
  /** For a container: sends SIGSTOP to its process 1, which no process inside can do. */
  readonly stopInit?: () => Promise<void>;
  /** Unfreezes it. Does nothing if it is not paused. */
  resume(): Promise<void>;
  /**
   * Starts a process next to it that sends a heartbeat every few milliseconds while it is
   * scheduled. With `isUrgent`, it asks the kernel instead, if it can.
   */
  watchPulse(options?: { readonly isUrgent?: boolean | undefined }): Promise<PulseWatch>;
}

/** The optional parts of a service that a fault can ask for. */
export interface ServiceParts {
  readonly limits: ServiceLimits;
  readonly freezer: ServiceFreezer;
}

/** An init system that runs a service, and that alone decides whether it returns after a boot. */
export interface Supervisor {
  /** As proofs name it. */
  readonly name: string;
  /** Called before each fault that targets the service. */
  beforeFault(): void;
  /** Starts the service if a fault has ended it since the last boot, unless the supervisor is about to. */
  heal(): Promise<void>;
  /** The processes of the service that have this name. They may be in several cgroups. */
  pidsOf(program: string): Promise<readonly number[]>;
  /** The processes that do its work. */
  workers(): Promise<readonly Worker[]>;
  /** The start of a command for `run` that finds the server's own tools. Empty unless it is in a container. */
  toolPrefix?(): Promise<readonly string[]>;
  /** Sends SIGKILL to some of them, and does not keep the service down. */
  kill(pids: readonly number[]): Promise<void>;
}

/** What starts a service of a user's deployment again after it has died. */
export interface RestartPolicy {
  /** Whether `operatorStarts` names it. Only then may Blackstart start it if its supervisor does not. */
  readonly hasOperator: boolean;
  /** Set once Blackstart has had to do that. */
  neededOperator?: true;
  /**
   * For a container: starts it after `kill`, if Docker would do so after a crash. Docker treats a
   * kill through its API as a manual stop, and no signal from inside the container can kill process
   * 1.
   */
  apply?(): Promise<void>;
  /** Marks its next exit as a crash, and not as the end of a job, whatever the exit code. */
  beforeCrash?(): void;
  /** Its exits count from now on, even if no fault has touched it. */
  beforeWatch?(): void;
}

export interface StopOptions {
  readonly withinMs: number;
  /** Until `start`, nothing on its machine can start it. */
  readonly keepDown?: true;
}

/** One product process on one machine, with the actions that a fault or a system can take on it. */
export interface Service extends Partial<ServiceParts> {
  readonly name: string;
  readonly system: string;
  readonly machine: string;
  /** The client port. Undefined if none is known. */
  readonly port: number | undefined;
  /**
   * Set if its IP address disappears when it stops. Connections then time out instead of being
   * refused.
   */
  readonly takesAddress?: true;
  /** Absent if it is a container. */
  readonly supervisor?: Supervisor;
  /**
   * Set if the service is a cluster manager. Its processes then include those of the resources that
   * it moves.
   */
  readonly manager?: ClusterManager | undefined;
  /** Absent in a built-in cluster, where Blackstart is the supervisor. */
  readonly restartPolicy?: RestartPolicy;
  /** Starts it. On a machine without power, a container starts when the power is back. */
  start(): Promise<void>;
  /** Starts it in a new container. The next `start` is a usual one. */
  startWith?(changes: StartChanges): Promise<void>;
  /** Absent if its image cannot be replaced. */
  readonly upgrade?: ServiceUpgrade | undefined;
  /** Sends SIGTERM and waits. Rejects if it has not exited within `withinMs`. */
  stop(options: StopOptions): Promise<void>;
  /** With the part `members`: stops it for good, also without power. No boot and no heal starts it again. */
  retire?(): Promise<void>;
  /** SIGKILL: the process dies at once, the kernel closes its sockets, the page cache survives. */
  kill(): Promise<void>;
  state(): Promise<ServiceState>;
  /** Runs the health check that the user has given it. It passes if there is none. */
  readonly checkHealth?: CheckHealth;
  /**
   * The last 100 lines of its output at most. If it has exited, they include its very last line.
   */
  lastLines(): Promise<readonly string[]>;
  /** Runs a command next to its process. Rejects if the service is not running. */
  exec(command: readonly string[]): Promise<ExecResult>;
  /** Runs a user's command. The service must be running, unless the command is `offline`. */
  run(command: UserCommand, options: RunCommandOptions): Promise<CommandResult>;
  /** Tries to connect from outside the machine, by default to the client port. */
  reach(port?: number): Promise<ConnectResult>;
  /** Asks the kernel whether one of its processes exists. Absent if the platform cannot do that. */
  readonly hasProcess?: (pid: number) => boolean | Promise<boolean>;
  /**
   * Watches from outside the machine for the instant at which its process dies, if that is
   * observable.
   */
  watchDeath?(): Promise<DeathWatch>;
}

/** An open connection to a service: the kernel closes it at the instant the process dies. */
export interface DeathWatch extends AsyncDisposable {
  /** The clock time of the death. Undefined if it was not seen within `withinMs`. */
  seen(options: { readonly withinMs: number }): Promise<number | undefined>;
}

/** A heartbeat from a process inside a service's container. */
export interface PulseWatch extends AsyncDisposable {
  /** The source of the heartbeat, if it is not such a process. */
  readonly reportedBy?: string;
  /** The time of the last heartbeat. The uncertainty covers the time until the next one was due. */
  last(): Instant;
}

/** The code of the error with which `stop` rejects if the process ignored SIGTERM and was killed. */
export const KILLED_AT_STOP = 'STOP';

/**
 * The code of the error with which `limit` rejects if cgroups v1 refuse a limit below the current
 * memory use.
 */
export const MEMORY_IN_USE = 'MEMORY_IN_USE';

/**
 * Records that a service of `operatorStarts` was still down when Blackstart, as its operator, came
 * to start it.
 */
export async function noteOperator({ restartPolicy, state }: Service): Promise<void> {
  if (restartPolicy?.hasOperator && !(await state()).running) restartPolicy.neededOperator = true;
}
