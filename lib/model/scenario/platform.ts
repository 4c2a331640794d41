import type { Clock } from '../../core/async/clock.ts';
import type { Progress } from '../../core/async/progress.ts';
import type { HarnessError } from '../../core/errors/errors.ts';
import type { Confinement, CpuUse, Restart } from '../../history/format/run-events.ts';
import type { Instant } from '../../history/instant.ts';
import type { Capability } from '../cluster/capability.ts';
import type { FencingGap } from '../cluster/fencing/cluster-manager.ts';
import type { Machine } from '../cluster/machine.ts';
import type { NetworkObserver } from '../cluster/network.ts';
import type { RunPlaybook } from '../cluster/playbook.ts';
import type { ApplyRevision, Revisions } from '../cluster/revision.ts';
import type { BringIn } from '../cluster/roster.ts';
import type { Inspector } from '../deployment/inspector.ts';
import type { Journal } from './journal.ts';
import type { Topology } from './topology.ts';

export interface LogLine {
  readonly machine: string;
  readonly service: string;
  readonly line: string;
  /** When it was logged, if that is earlier than its arrival. */
  readonly happened?: Instant | undefined;
}

/** A write to a file, or a rename to its name. */
export interface FileChange {
  readonly machine: string;
  /** Absent if all services of the machine see the file. */
  readonly service?: string | undefined;
  readonly change: 'written' | 'renamed';
  /** The absolute path, as the service sees it. */
  readonly path: string;
  readonly happened?: Instant | undefined;
}

/** The changes that a platform must report: all renames, and at least the writes to these paths. */
export interface WatchedFiles {
  readonly written: readonly string[];
  readonly onFile: (change: FileChange) => void;
}

/** A service has just been started, after an exit. */
export interface SeenRestart extends Omit<Restart, 'exitedMs' | 'startedMs'> {
  /** A clock time. */
  readonly exitedAt: number;
}

export interface ProvisionOptions {
  readonly run: string;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
  /** The capabilities that the faults of the run need. Machines are built with only these. */
  readonly needs: ReadonlySet<Capability>;
  /** Called for every line that any service writes. */
  readonly onLog: (line: LogLine) => void;
  /** Set if the run needs the changes of files. Only those on the machines' disks are seen. */
  readonly files?: WatchedFiles | undefined;
  /** Called for every restart in a user's deployment, whatever has caused it. */
  readonly onRestart?: ((restart: SeenRestart) => void) | undefined;
}

/** Machines that exist: powered, addressed, their services not yet started. */
export interface Cluster extends AsyncDisposable {
  readonly machines: readonly Machine[];
  /** The network position of the harness and its clients. */
  readonly clients: NetworkObserver;
  /** Set for a user's project. */
  readonly inspector?: Inspector | undefined;
  /** What the report must say about the making of these machines. */
  readonly notes?: readonly string[] | undefined;
  /** Describes each job that provisioning has left failed, with its last lines. */
  readonly failedJobs?: readonly string[] | undefined;
  /** The services that run under an AppArmor profile of the host. */
  readonly confined?: readonly Confinement[] | undefined;
  /** Names a fence device that is configured now and cannot work in a run, and the remedy. */
  readonly fencingGap?: (() => Promise<FencingGap | undefined>) | undefined;
  /** Rejects if the deployment now needs something that these machines lack, and that a server has. */
  readonly assertSupported?: (() => Promise<void>) | undefined;
  /**
   * How a boot of these machines differs from a real one. The report shows it if a service does not
   * come back after a boot.
   */
  readonly bootNote?: string | undefined;
  /** The clock times so far at which a `sync` outside the machines has flushed their disks. */
  readonly hostSyncs?: readonly number[] | undefined;
  /** Set if the platform has the part `playbook`. */
  readonly playbook?: RunPlaybook | undefined;
  /** Set if the platform has the part `apply`, and does not use a playbook for it. */
  readonly apply?: ApplyRevision | undefined;
  readonly revisions?: Revisions | undefined;
  /** Set if the platform has the part `members`. */
  readonly bringIn?: BringIn | undefined;
  /** Records faults before they are injected. */
  readonly journal: Journal;
  /** Set for an attached cluster. Only fault targets are touched, so there is no final restart. */
  readonly borrowed?: true;
  /** Set if it stays after the run, for the user to inspect. */
  readonly isKept?: true;
  /**
   * Whether clusters of other runs are running on the same host now. Absent if that is impossible.
   */
  readonly hasNeighbours?: () => Promise<boolean>;
}

/** Load metrics of the host that runs the harness, since the last sample. */
export interface Vitals {
  /** Longest event-loop delay, ms. */
  readonly loopDelayMaxMs: number;
  /** Null if the kernel does not report it. */
  readonly cpuStealPercent: number | null;
  readonly cpuPressurePercent: number | null;
  /** How long the measuring thread ran on a CPU, and how long it waited for one, in ms. */
  readonly computedMs: number | null;
  readonly waitedMs: number | null;
  /** The longest wait for a flush of the host's disk, if machines store their data on it. */
  readonly diskWaitMaxMs?: number | null;
  readonly cpuUse: CpuUse | null;
}

/** Provides machines: Docker, or an in-memory simulation. */
export interface Platform {
  readonly clock: Clock;
  /** Versions and digests of what will run, for the header. */
  readonly versions: Readonly<Record<string, string>>;
  vitals(): Vitals;
  /**
   * Whether processes on this host wait for a CPU nearly all the time. Absent if that cannot be
   * measured.
   */
  readonly isBusy?: () => boolean;
  /** Aborts with a `HarnessError` if the platform notices that the run cannot go on. */
  readonly failed?: AbortSignal;
  /** Returns an error if the platform itself has failed. */
  diagnose(): Promise<HarnessError | undefined>;
  provision(topology: Topology, options: ProvisionOptions): Promise<Cluster>;
}
