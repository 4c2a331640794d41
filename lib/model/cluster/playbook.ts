import type { Usage } from '../../history/usage.ts';
import type { CommandResult } from './service.ts';

/** Runs a project's provisioning again, on machines that are running. */
export interface RunPlaybook {
  (request: PlaybookRequest): Promise<PlaybookResult>;
  /** The hosts that a revision provisions. */
  readonly hostsOf?: (revision: string) => readonly string[];
}

export interface PlaybookRequest {
  /** Relative to the project's folder. Without it and `command`, the project's rollout runs. */
  readonly file: string | undefined;
  /** A shell command for the controller, instead of a file. */
  readonly command?: string | undefined;
  /** They follow the project's own arguments. */
  readonly arguments: readonly string[];
  /** Undefined for all machines. */
  readonly machines: readonly string[] | undefined;
  /** The hosts that are left out of the inventory. */
  readonly absent?: readonly string[];
  /** Set to run the provisioning playbook by default, instead of the rollout. */
  readonly provisions?: true;
  /** A key of the `revisions` with which the platform was prepared. Undefined for the run's own files. */
  readonly revision: string | undefined;
  /** It is killed after this time. */
  readonly withinMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** It contains no secrets. */
export interface PlaybookResult extends CommandResult {
  /** Without those that the playbook ignores or rescues. An unreachable host fails its task. */
  readonly failedTasks: readonly FailedTask[];
  /** The hosts on which a task was tried. Undefined if the provisioner does not report that. */
  readonly hosts: readonly string[] | undefined;
  /** The hosts on which a task reported a change, if that is known. */
  readonly changedHosts?: readonly string[] | undefined;
  /** Why the run does not show the release of this revision. */
  readonly refusal?: string | undefined;
  readonly usage?: Usage | undefined;
  /** The files that it or provisioning has read, relative to the project's folder, if that is known. */
  readonly filesRead?: readonly string[] | undefined;
}

export interface FailedTask {
  readonly task: string;
  readonly host: string;
  readonly error: string;
}
