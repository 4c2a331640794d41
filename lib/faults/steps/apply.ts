import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { formatMs } from '../../core/text/duration.ts';
import { mountName } from '../../history/step-result.ts';
import { hasPower } from '../../model/cluster/machine.ts';
import type { Applied, ApplyRevision, MountOf } from '../../model/cluster/revision.ts';
import type { Service } from '../../model/cluster/service.ts';
import { type FaultContext, type FaultSpec, fault } from '../../model/scenario/fault.ts';
import { nameOf } from '../proofs.ts';
import { joinAll, NEVER_STARTED } from './join.ts';
import { play, playbookOptions, refused, watchRestarts } from './playbook.ts';
import {
  activeStep,
  failed,
  type MachineOutcome,
  nothingToHeal,
  type Outcome,
  withinSetting,
} from './step.ts';

/** Applies a revision of the user's project to the running cluster, as a release does. */
export const apply = recipe({
  word: 'apply',
  options: z.strictObject({
    revision: playbookOptions.shape.revision.describe(
      'The blackstart.yaml of another revision of the project. Default: the files of the topology, which rolls a change back.',
    ),
    recreate: z
      .array(z.string().regex(/^[^\s/]+\/[^\s/]+$/, { error: 'expected machine/service' }))
      .readonly()
      .exactOptional()
      .describe(
        'Only for Compose: services that get a new container even if they have not changed, each as machine/service. Default: only the changed services.',
      ),
    withinMs: playbookOptions.shape.withinMs,
  }),
  make: ({ recreate = [], withinMs = 1_800_000, ...files }): FaultSpec => ({
    kind: 'apply',
    settings: { ...files, ...(recreate.length > 0 && { recreate: recreate.join(' ') }), withinMs },
    lastsMs: 0,
  }),
});

const applySettings = z.strictObject({
  revision: z.string().exactOptional(),
  recreate: z.string().exactOptional(),
  withinMs: withinSetting,
});

type Settings = z.output<typeof applySettings>;

export const applyStep = fault({
  kind: 'apply',
  builder: apply,
  affects: 'machines',
  needs: ['apply'],
  settings: applySettings,
  optionsOf: (settings) => ({ ...settings, recreate: settings.recreate?.split(' ') ?? [] }),
  inject: async (context, settings) => activeStep(context, () => applyTo(context, settings)),
  heal: nothingToHeal,
});

async function applyTo(
  context: FaultContext,
  settings: Settings,
): Promise<readonly MachineOutcome[]> {
  const { machines, others, revisions } = context;
  const { revision } = settings;
  let refusal = revision && revisions?.refusalOf(revision);
  for (const machine of [...machines, ...others])
    if (context.apply && !hasPower(machine)) refusal ??= `${machine.name} has no power`;
  const containers = [...machines, ...others].flatMap(({ services }) => services.map(nameOf));
  for (const name of settings.recreate?.split(' ') ?? [])
    if (context.apply && !containers.includes(name))
      refusal ??= `recreate names ${name}, which is no container of the cluster`;
  if (refusal !== undefined) return [{ machine: machines[0]?.name ?? '', ...refused(refusal) }];
  const outcomes = await (context.apply
    ? applyToContainers(context.apply, context, settings)
    : applyToHosts(context, settings));
  if (outcomes.some(({ notTried }) => notTried)) return outcomes;
  const newLogins = [...(revisions?.newLoginsOf(revision) ?? [])];
  revisions?.use(revision);
  // Sync the disks. In production, a power cut rarely follows a release within seconds. Here it
  // may, and would leave the new files empty.
  await allAfterSettled(
    [...machines, ...others].filter(hasPower).map(async ({ disk }) => disk?.sync()),
  );
  return outcomes.map((one) => ({ ...one, ...(newLogins.length > 0 && { newLogins }) }));
}

/** Runs the revision's playbook. The revision's hosts that were held back join the cluster. */
async function applyToHosts(
  context: FaultContext,
  settings: Settings,
): Promise<readonly MachineOutcome[]> {
  const { machines, others, roster, playbook } = context;
  const { revision } = settings;
  const hosts = revision === undefined ? [] : (playbook?.hostsOf?.(revision) ?? []);
  const added = [...machines, ...others].filter(
    ({ name }) => hosts.includes(name) && roster?.of(name) === 'held back',
  );
  if (added.length === 0) return play(context, settings, { revision });
  const wider = {
    ...context,
    machines: [...new Set([...machines, ...added])],
    others: others.filter((one) => !added.includes(one)),
  };
  const outcomes = await joinAll({ ...context, machines: added }, settings, () =>
    play(wider, settings, { revision }),
  );
  return outcomes.map((outcome) => {
    const host = added.find(({ name }) => name === outcome.machine);
    return { ...outcome, ...(host && { added: host.services.map(({ name }) => name) }) };
  });
}

async function applyToContainers(
  act: ApplyRevision,
  context: FaultContext,
  { revision, recreate, withinMs }: Settings,
): Promise<readonly MachineOutcome[]> {
  const { machines, clock, signal, roster, expectedServices } = context;
  const members: Record<'added' | 'removed', Service[]> = { added: [], removed: [] };
  const restartedSince = await watchRestarts(context);
  const late = new AbortController();
  const cancel = clock.alarm(withinMs, () => late.abort());
  const applied = await act({
    revision,
    recreate: recreate?.split(' ') ?? [],
    signal: AbortSignal.any([late.signal, ...(signal ? [signal] : [])]),
    membershipOf: (service) => roster?.of(nameOf(service)) ?? 'member',
    onMember: (service, change) => {
      members[change].push(service);
      (change === 'added' ? add : remove)(service, context);
    },
  }).finally(cancel);
  for (const one of applied.created)
    if (!expectedServices.has(one) && !roster?.isAbsent(nameOf(one)))
      expectedServices.set(one, NEVER_STARTED);
  const restarted = await restartedSince();
  const changed = [...applied.created, ...members.removed]
    .map(({ machine }) => machine)
    .concat(applied.withChangedFiles);
  const failure: Outcome | undefined = late.signal.aborted
    ? { ...failed(`it was ended at its time limit of ${formatMs(withinMs)}`), timedOut: true }
    : failureOf(applied);
  return [...new Set([...machines.map(({ name }) => name), ...changed])].map((machine, index) => {
    const own = (all: readonly Service[]): string[] =>
      all.filter((one) => one.machine === machine).map(({ name }) => name);
    const mounts = (all: readonly MountOf[]): string[] =>
      all.filter((one) => one.machine === machine).map(mountName);
    return {
      machine,
      restarted: own(restarted),
      recreated: own(
        applied.created.filter(
          (one) => !members.added.includes(one) && !roster?.isAbsent(nameOf(one)),
        ),
      ),
      added: own(members.added),
      removed: own(members.removed),
      newStorage: mounts(applied.newStorage),
      unnamedStorage: mounts(applied.unnamedStorage),
      changed: changed.includes(machine),
      observed: `new containers: ${own(applied.created).join(', ') || 'none'}`,
      // There is one command for all machines.
      ...(index === 0 && { output: applied.output, ...failure }),
    };
  });
}

function add(service: Service, { roster }: FaultContext): void {
  roster?.set([service.machine], 'member');
  roster?.set([nameOf(service)], 'joining');
}

function remove(service: Service, context: FaultContext): void {
  const { roster, machines, others, expectedServices } = context;
  expectedServices.delete(service);
  roster?.set([nameOf(service)], 'retired');
  const machine = [...machines, ...others].find(({ name }) => name === service.machine);
  if (machine?.services.length === 0) roster?.set([machine.name], 'retired');
}

function failureOf({ refusal, failure }: Applied): Outcome | undefined {
  if (refusal !== undefined) return refused(refusal);
  return failure === undefined ? undefined : failed(failure);
}
