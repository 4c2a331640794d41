import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { extract } from 'tar-stream';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { beginWait } from '../../../core/async/waits.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import type { WrittenFiles } from '../../../model/cluster/machine.ts';
import type {
  PlaybookRequest,
  PlaybookResult,
  RunPlaybook,
} from '../../../model/cluster/playbook.ts';
import { serviceShares } from '../../docker/machines/cpu-shares.ts';
import { filesIn, versionOf } from '../changes/usage.ts';
import { inProject, linksOf, PROJECT } from '../controller/contents.ts';
import { isCollectionPlaybook } from '../controller/options.ts';
import type { AnsiblePlan, Provisioner } from '../plan.ts';
import { sourceOf } from '../project/layout.ts';
import type { Booted } from './booted.ts';
import { failureOf, hasLoggedIn, notesOn } from './outcome.ts';
import { runAnsible } from './run-ansible.ts';
import { hasOneRelease, upgradedSetting, watchImages, whyNoUpgrade } from './upgrade.ts';

export interface StepOptions {
  readonly written: Buffer;
  /** Those of provisioning. See `Usage`. */
  readonly marks: readonly string[];
  readonly revisionOf: (key: string) => AnsiblePlan;
}

interface Request extends PlaybookRequest {
  readonly upgrades?: true;
}

const LAST_LINES = 40;

/** The part `playbook`. Each playbook finds the files that the earlier ones wrote on the controller. */
export function playbookPart(
  booted: Booted,
  options: StepOptions,
): RunPlaybook & { written(): Buffer } {
  let { written } = options;
  const planOf = ({ revision }: PlaybookRequest): AnsiblePlan =>
    revision === undefined ? booted.plan : options.revisionOf(revision);
  const play = async (request: Request): Promise<PlaybookResult> => {
    const { revision, withinMs, signal } = request;
    const plan = planOf(request);
    using wait = beginWait(monotonicClock, 'the playbook ends', withinMs);
    const progress: Progress = (_, task) => {
      if (task !== undefined) wait.state = `task '${task}'`;
    };
    const outcome = await runAnsible(
      { ...booted, signal, progress },
      {
        provisioner: requested(plan.provisioner, request),
        secrets: [...booted.plan.secrets, ...plan.secrets],
        newer:
          revision === undefined ? [] : changedFiles(booted.plan.provisioner, plan.provisioner),
        // In production, Ansible takes no CPU time from the servers.
        cpuShares: serviceShares({ yields: true, isHarnessFirst: true }),
        written,
        withinMs,
      },
    );
    ({ written } = outcome);
    const { exitCode, events } = outcome;
    const failure = exitCode === 0 ? undefined : failureOf(outcome, request.revision !== undefined);
    if (failure !== undefined && !(failure instanceof UsageError)) throw failure;
    const recaps = events.filter((one) => one.type === 'recap');
    const inRecaps = (list: 'hosts' | 'changed') =>
      recaps.length === 0 ? undefined : [...new Set(recaps.flatMap((one) => one[list]))];
    // A rollout that logs in to no machine has applied nothing. A step's own command is exempt, because it may only
    // call an API.
    const isIdle = request.command === undefined && !hasLoggedIn(outcome);
    return {
      exitCode,
      output: [
        ...outcome.output.trim().split('\n').slice(-LAST_LINES),
        ...notesOn(outcome),
        ...(failure ? [failure.message, failure.hint] : []),
      ].join('\n'),
      failedTasks: events
        .filter((one) => one.type === 'failed')
        .map(({ task, host, error }) => ({ task, host, error })),
      hosts: inRecaps('hosts') ?? (isIdle ? [] : undefined),
      changedHosts: inRecaps('changed'),
      filesRead: filesIn([...options.marks, ...outcome.marks]),
      usage: { version: versionOf(plan.provisioner), marks: outcome.marks },
    };
  };
  /** The revision that was last released on each machine. */
  const versions = new Map(booted.plan.hosts.map(({ name }) => [name, booted.plan.provisioner]));
  const run: RunPlaybook = async (request) => {
    if (request.file !== undefined || request.command !== undefined || request.provisions)
      return play(request);
    const { provisioner: next } = planOf(request);
    const targets = request.machines ?? [...versions.keys()];
    const older = [...new Set(targets.flatMap((name) => versions.get(name) ?? []))].filter(
      (one) => one !== next,
    );
    const refusal = older.map((one) => whyNoUpgrade(one, next)).find(Boolean);
    if (refusal !== undefined)
      return { exitCode: undefined, output: '', failedTasks: [], hosts: [], refusal };
    for (const name of targets) versions.set(name, next);
    if (older.length === 0 || hasOneRelease(next)) return play(request);
    if (older.some((one) => upgradedSetting(one, next)))
      return play({ ...request, upgrades: true });
    const whyWrong = await watchImages(booted);
    return { ...(await play(request)), refusal: await whyWrong() };
  };
  return Object.assign(run, {
    written: () => written,
    hostsOf: (key: string) => presentHosts(options.revisionOf(key)),
  });
}

const presentHosts = ({ hosts, heldBack = [] }: AnsiblePlan): readonly string[] =>
  hosts.map(({ name }) => name).filter((name) => !heldBack.includes(name));

/** What a step runs: its playbook, its command, the project's rollout or upgrade, or else all of provisioning. */
export function requested(
  own: Provisioner,
  {
    file,
    provisions,
    upgrades,
    command = provisions ? undefined : own[upgrades ? 'upgrade' : 'rollout'],
    machines,
    absent,
    arguments: more,
  }: Omit<Request, 'revision' | 'withinMs'>,
): Provisioner {
  const named = (one: string) => (isCollectionPlaybook(one) ? one : join(own.workingFolder, one));
  return {
    ...own,
    ...(command !== undefined && { commands: [command], playbooks: [] }),
    ...(file !== undefined && { commands: [], playbooks: [named(file)] }),
    absent,
    limit: machines?.join() ?? own.limit,
    arguments: [...own.arguments, ...more],
  };
}

export function changedFiles(before: Provisioner, after: Provisioner): readonly string[] {
  const read = (version: Provisioner, file: string): Buffer =>
    statSync(sourceOf(version, file), { throwIfNoEntry: false })?.isFile()
      ? readFileSync(sourceOf(version, file))
      : Buffer.of();
  return after.files.filter((file) => !read(before, file).equals(read(after, file)));
}

/** @param archive returns the tar archive of what playbooks have written in Ansible's container so far */
export function writtenFiles(provisioner: Provisioner, archive: () => Buffer): WrittenFiles {
  const folder = inProject(provisioner.workingFolder);
  return {
    paths: async () =>
      [...(await unpacked(archive())).keys()].map((path) =>
        isWithin(path, PROJECT) ? posix.relative(folder, path) : path,
      ),
    read: async (given) => {
      const path = posix.resolve(folder, given.replace(/^~(?=\/)/, '/root'));
      const linked = linksOf(provisioner).flatMap(([link = '', target = '']) =>
        isWithin(path, link) ? posix.join(target, posix.relative(link, path)) : [],
      );
      const files = await unpacked(archive());
      return [path, ...linked]
        .map((one) => files.get(one))
        .find(Boolean)
        ?.toString();
    },
  };
}

async function unpacked(archive: Buffer): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const entries = extract();
  entries.end(archive);
  for await (const entry of entries) {
    const content = await buffer(entry);
    if (entry.header.type === 'file') files.set(posix.join('/', entry.header.name), content);
  }
  return files;
}
