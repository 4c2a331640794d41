import { z } from 'zod';
import { HarnessError, receivedError, UsageError } from '../../../core/errors/errors.ts';
import { distinct } from '../../../core/lists.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { shortList } from '../../../core/text/wording.ts';
import { WATCHDOG_GAP } from '../../../model/cluster/fencing/cluster-manager.ts';
import { controllerRemedy } from '../controller/requirements.ts';
import { diskRemedy } from '../disks/kernel-features.ts';
import { remedyForPull, remedyForRefused } from '../surroundings/check.ts';
import type { ProxyRequest } from './proxy.ts';

const place = { task: z.string(), host: z.string() };

/** What the hook and await-login of controller/programs report. */
const eventSchema = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('login'),
    address: z.string(),
    user: z.string(),
    port: z.int(),
    marker: z.string(),
  }),
  z.object({
    type: z.literal('secrets'),
    variables: z.array(z.tuple([z.string(), z.string()])),
    vaulted: z.array(z.string()),
  }),
  z.object({ type: z.literal('task'), task: z.string() }),
  z.object({ type: z.literal('failed'), ...place, error: z.string() }),
  z.object({ type: z.literal('allowed'), ...place, error: z.string() }),
  z.object({ type: z.literal('impossible'), ...place, what: z.string() }),
  z.object({ type: z.literal('used'), marks: z.array(z.string()) }),
  z.object({ type: z.literal('recap'), hosts: z.array(z.string()), changed: z.array(z.string()) }),
]);

export type AnsibleEvent = z.infer<typeof eventSchema>;

/** `masks` are by the key of a text. The error does not quote the line, which may have a secret. */
export function parseEvent(
  line: string,
  masks: ReadonlyMap<string, (text: string) => string>,
): AnsibleEvent {
  try {
    return eventSchema.parse(JSON.parse(line, (key, value) => masks.get(key)?.(value) ?? value));
  } catch {
    throw new HarnessError(
      'PROVISION',
      "expected an event from Ansible's container, found another line",
      {
        hint: 'Check that no user name has a control character, and that no task writes into /run/blackstart.',
      },
    );
  }
}

/** How a playbook or a command has ended. It contains no secrets. */
export interface Outcome {
  /** Undefined if it was killed at its time limit. */
  readonly exitCode: number | undefined;
  readonly output: string;
  readonly events: readonly AnsibleEvent[];
  readonly requests: readonly ProxyRequest[];
  readonly logFile: string;
  readonly failedUnits?: readonly FailedUnit[];
}

export interface FailedUnit {
  readonly machine: string;
  readonly unit: string;
  /** The end of its journal. */
  readonly lines: readonly string[];
}

export const hasLoggedIn = ({ events }: Outcome): boolean =>
  events.some(({ type }) => type === 'login');

const PAGE = 'docs/reference/ansible-provisioning.md';
const LONGEST_ERROR = 600;

/** What a report must say about it. */
export function notesOn({ events }: Outcome): readonly string[] {
  const tolerated = events.filter((one) => one.type === 'impossible' || one.type === 'allowed');
  return [...Map.groupBy(tolerated, ({ type, task }) => type + task).values()].map((same) => {
    const [first] = same;
    const hosts = shortList(distinct(same.map(({ host }) => host)).sort());
    if (first?.type === 'allowed')
      return `The task '${first.task}' failed on ${hosts}, which mayFail allows: ${shortLine(oneLine(first.error))}`;
    const what = distinct(same.flatMap((one) => ('what' in one ? one.what.split(', ') : [])));
    return `The task '${first?.task}' could not change ${shortList(what)} on ${hosts}, because the machines share this host's kernel.`;
  });
}

/**
 * The error for a failed provisioning. It is a UsageError, unless a listed package source did not answer.
 *
 * @param isJudged whether a UsageError would fail a change. A task that may work on a server then gives none.
 */
export function failureOf(outcome: Outcome, isJudged = false): HarnessError {
  const { code, message, hint } = withRemedy(outcome, isJudged ? 'PROVISION' : 'USAGE');
  const journals = (outcome.failedUnits ?? []).flatMap(({ machine, unit, lines }) => [
    `  ${unit} has failed on ${machine}. Its journal:`,
    ...lines.map((line) => `    ${line}`),
  ]);
  return receivedError({ code, hint, message: [message, ...journals].join('\n') });
}

function withRemedy(outcome: Outcome, codeOfLimit: string): HarnessError {
  const { requests, logFile, failedUnits = [] } = outcome;
  const { message, cause } = describe(outcome);
  const log = `The whole log: ${logFile}`;
  const hostsWith = (wanted: ProxyRequest['outcome']) =>
    requests.filter((one) => one.outcome === wanted).map(({ host }) => host);
  const isNamed = (host: string): boolean => cause.includes(host.replace(/:.*/, ''));
  const remedy = installation(cause) ?? controllerRemedy(cause) ?? definition(cause);
  if (remedy !== undefined) return new UsageError(message, { hint: `${remedy} ${log}` });
  const limit =
    confinement(cause) ?? diskRemedy(cause) ?? remedyForPull(cause) ?? watchdog(failedUnits);
  if (limit !== undefined)
    return new HarnessError(codeOfLimit, message, { hint: `${limit} ${log}` });
  const down = requests.find(
    ({ outcome: how, host }) =>
      how === 'unreachable' && (isNamed(host) || !hostsWith('reached').includes(host)),
  );
  if (down !== undefined) {
    return new HarnessError(
      'PROVISION',
      `${message}; the package source ${down.host} did not answer: ${down.error}`,
      {
        hint: `Containers must reach it (docs/guides/hosts.md#company-networks). ${log}`,
      },
    );
  }
  // Not every error names its host: apt's often does not.
  const refused = distinct(hostsWith('refused').filter((host) => host.includes('.')));
  // Use only the units that the error names. Otherwise the hint might be to tolerate a task that waits for a failed
  // server, which fixes nothing.
  const ofUnits = failedUnits.flatMap(({ unit, lines }) => (cause.includes(unit) ? lines : []));
  const needsKernel =
    outcome.events.some(({ type }) => type === 'failed') &&
    [cause, ...ofUnits].some((text) => OF_KERNEL.test(text));
  const likely = refused.some(isNamed) || needsKernel ? refused.filter(isNamed) : refused;
  if (likely.length > 0) {
    return new HarnessError(
      codeOfLimit,
      `${message}; the machines were not allowed to reach ${shortList(likely)}`,
      {
        hint: `${remedyForRefused(requests.filter(({ host }) => likely.includes(host)))} ${log}`,
      },
    );
  }
  if (!needsKernel) return new UsageError(message, { hint: log });
  return new HarnessError(codeOfLimit, message, {
    hint: `If a container cannot do this task, name it in \`mayFail\` (${PAGE}). ${log}`,
  });
}

/** What programs say if they need the kernel, a device or the boot loader. */
export const OF_KERNEL =
  /Operation not (permitted|supported)|Read-only file system|No such device|Unknown device type|(?<![\w/])\/(sys|proc|boot|(usr\/)?lib\/modules|dev(?!\/(null|std|tcp|shm)))\/|\b(modprobe|udevadm|grub2?|selinux|setenforce|apparmor(_parser)?|auditctl|swapon|hwclock|losetup|device-mapper)\b|mount.*permission denied|permission denied on key/i;

function describe({ events, output, exitCode }: Outcome): { message: string; cause: string } {
  const failed = events.filter((one) => one.type === 'failed');
  const [first] = failed;
  if (first !== undefined) {
    const hosts = failed.filter(({ task }) => task === first.task).map(({ host }) => host);
    return {
      message: `the task '${first.task}' failed on ${shortList(hosts.sort())}: ${shortLine(oneLine(first.error), LONGEST_ERROR)}`,
      cause: first.error,
    };
  }
  if (exitCode === undefined) {
    const last = events.findLast((one) => one.type === 'task');
    return {
      message: `provisioning did not end in time${last ? `, in the task '${last.task}'` : ''}`,
      cause: '',
    };
  }
  const cause =
    output.match(/(?<=^\[ERROR\]: ).*(?:\n.+)*/gm)?.at(-1) ??
    output.trim().split('\n').slice(-3).join('\n');
  return {
    message: `provisioning ended with code ${exitCode}: ${shortLine(oneLine(cause), LONGEST_ERROR)}`,
    cause,
  };
}

/** Corosync requires SBD, so the failed task names another unit. */
const watchdog = (failed: readonly FailedUnit[]): string | undefined =>
  failed.some(({ unit, lines }) => /^sbd\b/.test(unit) && /watchdog/i.test(lines.join()))
    ? `${WATCHDOG_GAP}.`
    : undefined;

/** How to install the role or the collection that an error misses. */
function installation(error: string): string | undefined {
  const role = /the role '([^']+)' was not found/i.exec(error)?.[1];
  const plugin =
    /(?:resolve module\/action|No (?:filter|test) named|lookup plugin|Cannot resolve) '([^']+)'/i.exec(
      error,
    )?.[1];
  const collection = /^(\w+\.\w+)\.\w/.exec(role ?? plugin ?? '')?.[1];
  const command = collection
    ? `collection install -p collections ${collection}`
    : role && `role install -p roles ${role}`;
  return (
    command &&
    `Ansible gets only the files of the project. If the name is right, run this beside the playbook: \`ansible-galaxy ${command}\`.`
  );
}

const definition = (error: string): string | undefined =>
  /' is undefined|object of type '\w+' has no attribute/.test(error)
    ? 'Correct the name of the variable, or define it: in the inventory, or with `-e` in `arguments`.'
    : undefined;

/** What sudo says if `unix_chkpwd` may not read /etc/shadow. */
const confinement = (error: string): string | undefined =>
  error.includes('Authentication service cannot retrieve authentication info')
    ? 'The AppArmor profile unix-chkpwd of this host may be the cause. `blackstart doctor` shows it, with the remedy.'
    : undefined;

const oneLine = (text: string): string => text.trim().replaceAll(/\s+/g, ' ');
