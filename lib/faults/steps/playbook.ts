import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { duration } from '../../core/schema/duration.ts';
import { file } from '../../core/schema/folder.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { PlaybookRequest, PlaybookResult } from '../../model/cluster/playbook.ts';
import type { Service, ServiceState } from '../../model/cluster/service.ts';
import { type FaultContext, type FaultSpec, fault } from '../../model/scenario/fault.ts';
import { fieldsOf } from './command.ts';
import {
  activeStep,
  failed,
  type MachineOutcome,
  nothingToHeal,
  type Outcome,
  withinSetting,
} from './step.ts';

export const playbookOptions = z.strictObject({
  file: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'A playbook of the project, relative to the folder in which Ansible runs. Default: the project’s `rollout`, or else the provisioning runs again.',
    ),
  command: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'A shell command that runs in Ansible’s container instead of `file`, such as a recovery tool. Default: no command.',
    ),
  arguments: z
    .array(z.string())
    .readonly()
    .exactOptional()
    .describe('More arguments, such as --tags or -e. No shell reads them. Default: no more.'),
  revision: file
    .exactOptional()
    .describe(
      'The blackstart.yaml of another revision of the project, whose files are used. Default: the revision of the last `apply` step, or else that of the topology.',
    ),
  restarts: z
    .enum(['any', 'none'])
    .exactOptional()
    .describe('With none, the step fails if a unit is restarted or stopped. Default: any.'),
  withinMs: duration.exactOptional().describe('The step fails if it takes longer. Default: 30m.'),
});

/** Runs a playbook or a command of the user's project on the running machines. */
export const playbook = recipe({
  word: 'playbook',
  options: playbookOptions,
  make: ({ arguments: more = [], restarts, withinMs = 1_800_000, ...files }): FaultSpec => ({
    kind: 'playbook',
    settings: {
      ...files,
      ...(more.length > 0 && { arguments: JSON.stringify(more) }),
      ...(restarts === 'none' && { restarts }),
      withinMs,
    },
    lastsMs: 0,
  }),
});

export const playbookSettings = z.strictObject({
  file: z.string().exactOptional(),
  command: z.string().exactOptional(),
  arguments: z.string().exactOptional(),
  revision: z.string().exactOptional(),
  restarts: z.literal('none').exactOptional(),
  withinMs: withinSetting,
});

export type PlaybookSettings = z.output<typeof playbookSettings>;

const argumentsOf = (settings: PlaybookSettings): readonly string[] =>
  JSON.parse(settings.arguments ?? '[]');

export const optionsOfPlaybook = (settings: PlaybookSettings): object => ({
  ...settings,
  arguments: argumentsOf(settings),
});

export const playbookStep = fault({
  kind: 'playbook',
  builder: playbook,
  affects: 'machines',
  needs: ['playbook'],
  settings: playbookSettings,
  optionsOf: optionsOfPlaybook,
  inject: async (context, settings) => activeStep(context, () => play(context, settings)),
  heal: nothingToHeal,
});

export async function play(
  context: FaultContext,
  settings: PlaybookSettings,
  instead: Partial<PlaybookRequest> = {},
): Promise<readonly MachineOutcome[]> {
  const { machines, others, signal } = context;
  if (context.playbook === undefined) throw new RangeError('the cluster lacks the part playbook');
  const targets = machines.map(({ name }) => name);
  const absent = others.filter(({ isAbsent }) => isAbsent).map(({ name }) => name);
  const restartedSince = await watchRestarts(context);
  const result = await context.playbook({
    file: settings.file,
    command: settings.command,
    arguments: argumentsOf(settings),
    // A target cannot select a machine without services. If only such machines are left, run on
    // all.
    machines: others.every(({ services }) => services.length === 0) ? undefined : targets,
    revision: settings.revision ?? context.revisions?.inUse(),
    withinMs: settings.withinMs,
    signal,
    ...(absent.length > 0 && { absent }),
    ...instead,
  });
  const restarted = await restartedSince();
  const failures = failuresOf(result, context, settings);
  const names = new Set([...failures.keys(), ...targets, ...restarted.map((one) => one.machine)]);
  return [...names].map((machine, index) => {
    const own = restarted.filter((one) => one.machine === machine).map(({ name }) => name);
    return {
      machine,
      // There is one output for all machines.
      ...(index === 0 && fieldsOf(result)),
      ...(index === 0 && result.filesRead && { filesRead: result.filesRead }),
      ...(index === 0 && result.usage && { usage: result.usage }),
      restarted: own,
      ...(result.changedHosts && { changed: result.changedHosts.includes(machine) }),
      ...(failures.get(machine) ?? outcomeOfRestarts(own, settings)),
    };
  });
}

/** The result lists the services that were restarted or stopped since. Those that were started must run from then on. */
export async function watchRestarts(
  context: FaultContext,
): Promise<() => Promise<readonly Service[]>> {
  const { expectedServices } = context;
  const before = await runningIn(context);
  return async () => {
    const after = await runningIn(context);
    for (const [service, state] of after)
      if (!expectedServices.has(service)) expectedServices.set(service, state);
    return [...before].flatMap(([service, { startedAt }]) =>
      after.has(service) && after.get(service)?.startedAt === startedAt ? [] : service,
    );
  };
}

/**
 * The running services of all machines, because a task may be delegated to a machine that is not a
 * target.
 */
async function runningIn({
  machines,
  others,
}: FaultContext): Promise<ReadonlyMap<Service, ServiceState>> {
  const all = await allAfterSettled(
    [...machines, ...others]
      .flatMap(({ services }) => services)
      .map(async (service) => [service, await service.state()] as const),
  );
  return new Map(all.filter(([, { running }]) => running));
}

/** By host. A failure of the whole playbook is recorded for the first target. */
function failuresOf(
  { exitCode, output, failedTasks, hosts, refusal }: PlaybookResult,
  { machines, signal }: FaultContext,
  { withinMs }: PlaybookSettings,
): ReadonlyMap<string, Outcome> {
  const whole = (outcome: Outcome) =>
    new Map(machines.slice(0, 1).map(({ name }) => [name, outcome]));
  if (refusal !== undefined) return whole(refused(refusal));
  if (exitCode === 0) {
    const isEmpty = hosts !== undefined && !machines.some(({ name }) => hosts.includes(name));
    return isEmpty ? whole({ ...failed('no task ran on any target'), notTried: true }) : new Map();
  }
  if (failedTasks.length > 0) {
    return new Map(
      failedTasks.map(({ task, host, error }) => [
        host,
        failed(`task '${task}' failed: ${error.replaceAll(/\s*\n\s*/g, ' ')}`),
      ]),
    );
  }
  if (exitCode !== undefined) {
    const [line] = /^\[?ERROR\b.*/m.exec(output) ?? output.trim().split('\n').slice(-1);
    return whole(failed(`the playbook exited with code ${exitCode}: ${line}`));
  }
  if (signal?.aborted === true) return whole(failed('the playbook was interrupted'));
  const late = `the playbook was killed at its time limit of ${formatMs(withinMs)}`;
  return whole({ ...failed(late), timedOut: true });
}

export const refused = (why: string): Outcome => ({
  ...failed(`the revision cannot be applied in a run: ${why}`),
  notTried: true,
});

function outcomeOfRestarts(units: readonly string[], { restarts }: PlaybookSettings): Outcome {
  if (units.length === 0) return { observed: 'no unit was restarted' };
  const observed = `the playbook restarted or stopped ${units.join(', ')}`;
  return restarts === 'none' ? failed(`${observed}, expected no restart`) : { observed };
}
