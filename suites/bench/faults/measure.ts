import type { Progress } from '../../../lib/core/async/progress.ts';
import type { Capability } from '../../../lib/core/cluster/capability.ts';
import type { AnyFault } from '../../../lib/core/model/fault.ts';
import type { Cluster, Platform } from '../../../lib/core/model/platform.ts';
import type { Ready } from '../../../lib/platforms/docker/setup/set-up.ts';
import { faults } from '../../../lib/scenario/faults/index.ts';
import { type PlainContainers, plainContainers } from '../baselines/containers.ts';
import {
  type Baseline,
  dockerExec,
  dockerKill,
  dockerPause,
  networkDisconnect,
  sidecar,
} from '../baselines/docker-faults.ts';
import { plainLatency, plainSkew } from '../baselines/latency.ts';
import type { Comparison } from '../tables.ts';
import { type Timing, timingOf } from '../timing.ts';
import { benchCluster } from './cluster.ts';
import { faultTrials } from './fault-trials.ts';
import { type FaultLatency, faultLatency } from './latency.ts';
import { ruleLatency } from './rule-latency.ts';
import { powerSkew, ruleSkew } from './skew.ts';

export interface FaultTimingOptions {
  readonly ready: Ready;
  readonly platform: Platform;
  /** The capabilities that this kernel lacks, each with the reason. */
  readonly lacking: ReadonlyMap<Capability, string>;
  readonly note: Progress;
}

export interface FaultTimings extends HarnessTimings {
  readonly comparisons: readonly Comparison[];
}

/**
 * Measures the latency and skew of fault injection, and compares them with plain Docker commands.
 */
export async function measureInjections(options: FaultTimingOptions): Promise<FaultTimings> {
  const ours = await measureOurs(options);
  return { ...ours, comparisons: await compare(ours, options) };
}

interface HarnessTimings {
  readonly rule: Timing;
  readonly ruleSkew: Timing;
  readonly powerSkew: Timing;
  readonly faults: readonly FaultLatency[];
  /** What was not measured or not verified, and why. */
  readonly remarks: readonly string[];
}

async function measureOurs({
  platform,
  lacking,
  note,
}: FaultTimingOptions): Promise<HarnessTimings> {
  const possible = faults.filter(({ needs }) => !needs.some((need) => lacking.has(need)));
  const [plain, dialled] = byDisks(possible);
  note('three machines with a ledger');
  const first = await withCluster(platform, plain, async (cluster) => {
    const { machines } = cluster;
    const [machine] = machines;
    if (machine === undefined) throw new RangeError('a cluster has a machine');
    note('a network rule');
    const rule = await ruleLatency(machine, 100);
    note('a rule on three machines at once');
    const together = await ruleSkew(machines, 20);
    const measured = await measureFaults(plain, cluster, note);
    // Runs last: a later measurement would find machines that are still starting.
    note('a power cut of three machines at once');
    const cut = await powerSkew(machines, 5);
    return { rule, ruleSkew: together, powerSkew: cut, measured };
  });
  note('three machines with fault-injecting disks');
  const second = await withCluster(platform, dialled, (cluster) =>
    measureFaults(dialled, cluster, note),
  );
  const { measured, ...injections } = first;
  const all = [...measured, ...second];
  return {
    ...injections,
    faults: all,
    remarks: [...remarksOn(possible), ...all.flatMap(problemsOf)],
  };
}

/** Fault-injecting disks are slower, so only the faults that need them are measured on them. */
function byDisks(
  possible: readonly AnyFault[],
): readonly [readonly AnyFault[], readonly AnyFault[]] {
  const turnsDials = ({ needs }: AnyFault) => needs.includes('faulty-disks');
  return [possible.filter((fault) => !turnsDials(fault)), possible.filter(turnsDials)];
}

async function withCluster<T>(
  platform: Platform,
  possible: readonly AnyFault[],
  measure: (cluster: Cluster) => Promise<T>,
): Promise<T> {
  const needs = new Set(possible.flatMap((fault) => fault.needs));
  await using cluster = await benchCluster(platform, needs);
  return await measure(cluster);
}

async function measureFaults(
  possible: readonly AnyFault[],
  cluster: Cluster,
  note: Progress,
): Promise<readonly FaultLatency[]> {
  const measured: FaultLatency[] = [];
  for (const fault of possible) {
    const trial = faultTrials[fault.kind];
    if (trial === undefined) continue;
    note(`${fault.kind}, ${trial.repeats} times`);
    measured.push(await faultLatency(fault, trial, cluster));
  }
  return measured;
}

function remarksOn(possible: readonly AnyFault[]): readonly string[] {
  return faults.flatMap((fault) => {
    if (!possible.includes(fault))
      return [`${fault.kind}: not measured, this kernel does not support it`];
    if (fault.kind in faultTrials || fault.kind === 'none') return [];
    return [`${fault.kind}: not measured, fault-trials.ts has no settings for it`];
  });
}

function problemsOf({ kind, fromOrder, unproven, failed }: FaultLatency): readonly string[] {
  const [first] = unproven;
  const unverified =
    first === undefined
      ? []
      : [
          `${kind}: ${unproven.length} checks failed in ${fromOrder.repeats} rounds, the first: ${first.claim}; observed: ${first.observed}`,
        ];
  const [reason] = failed;
  return reason === undefined
    ? unverified
    : [...unverified, `${kind}: ${failed.length} rounds failed, the first: ${reason}`];
}

async function compare(
  ours: HarnessTimings,
  { ready, note }: FaultTimingOptions,
): Promise<readonly Comparison[]> {
  const comparisons: Comparison[] = [];
  const beside = async (
    effect: string,
    found: Pick<FaultLatency, 'fromOrder' | 'uncertainty'> | undefined,
    ways: readonly Baseline[],
    measure: (way: Baseline, plain: PlainContainers) => Promise<Timing>,
  ) => {
    if (found === undefined) return;
    const { fromOrder, uncertainty } = found;
    const mine = { effect, ours: fromOrder, uncertaintyMs: uncertainty.medianMs };
    for (const way of ways) {
      note(`${effect}: ${way.name}`);
      // New containers each time: a container gets a different interface after it is reconnected.
      await using plain = await plainContainers(ready);
      comparisons.push({ ...mine, way: way.name, plain: await measure(way, plain) });
    }
  };
  const soon = (way: Baseline, plain: PlainContainers) => plainLatency(way, plain, 10);
  const apart = (way: Baseline, plain: PlainContainers) => plainSkew(way, plain, 5);
  const of = (kind: string) => ours.faults.find((one) => one.kind === kind);
  const sure = (timing: Timing) => ({ fromOrder: timing, uncertainty: timingOf([0]) });
  const cuts = [dockerExec, sidecar, networkDisconnect];
  await beside('isolate one machine', sure(ours.rule), cuts, soon);
  await beside('isolate three: first to last', sure(ours.ruleSkew), cuts, apart);
  await beside('power cut of three: first to last', sure(ours.powerSkew), [dockerKill], apart);
  await beside('kill', of('kill'), [dockerKill], soon);
  await beside('pause', of('pause'), [dockerPause], soon);
  return comparisons;
}
