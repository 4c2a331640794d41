import {
  between,
  cuttingPower,
  degrading,
  group,
  inTurn,
  isolating,
  killing,
  oneMachine,
  pausing,
  rebooting,
  restarting,
  stallingDisk,
  stopping,
  unplugging,
} from '../../../faults/moves.ts';
import type { TickSource } from '../../../history/instant.ts';
import { twoPrimaries } from '../../../judge/measures/assertions.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import { watchCounter } from '../../../model/cluster/watch-counter.ts';
import type { Layers } from '../../../model/product/layers.ts';
import type {
  Costs,
  LossContext,
  MultiNodeLoss,
  PredictedCost,
} from '../../../model/product/loss.ts';
import { lastOf } from '../../../model/product/parsed-setting.ts';
import type { PeriodicTimer } from '../../../model/product/periodic-timer.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { all, majority } from '../../../model/scenario/target.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { connectSql } from '../../../protocols/mysql/connection.ts';
import { set } from '../../../workloads/set.ts';
import { configTexts } from '../../config-files/read.ts';
import { galeraLosses } from './config/data-loss.ts';
import { galeraEffective } from './config/effective.ts';
import { galeraFiles } from './config/file-kinds.ts';
import { UNKNOWN_SETTING } from './config/known-names.ts';
import { readGaleraServer } from './config/server-settings.ts';
import { ARBITRATOR, GALERA, galeraVersions } from './constants.ts';
import {
  checkPeriodMs,
  predictGaleraBlackStart,
  predictGaleraJoin,
  predictGaleraLoss,
  predictGaleraSilence,
} from './predict.ts';
import { galeraRecovery } from './recovery.ts';
import { galera } from './topology.ts';

/** Galera's guarantees, limited to those that its suites verify. */
const galeraGuarantees: ProductPromise = {
  usual: () => ({ topology: galera({}), workloads: [set({ ratePerSecond: 200 })] }),
  moves: [
    killing(oneMachine, between(1, 12)),
    stopping(oneMachine, between(1, 12)),
    pausing(oneMachine, between(1, 12)),
    cuttingPower(oneMachine, between(2, 12)),
    rebooting(oneMachine, between(2, 12)),
    isolating(oneMachine, between(1, 15)),
    unplugging(oneMachine, between(1, 15)),
    degrading(oneMachine, between(3, 15)),
    stallingDisk(oneMachine, between(1, 10)),
    cuttingPower(group(all()), between(2, 6)),
    cuttingPower(group(majority()), between(2, 10)),
    restarting(inTurn()),
  ],
  expect: [twoPrimaries.never],
  without: [],
};

const galeraCosts: Costs = {
  carrier: 'mariadb',
  behind: 'edge',
  of: (loss, at) => {
    const { layers } = at;
    // With two voters, losing one means losing the majority.
    if (votersIn(at.topology) < 3) return majorityLossCost({ ...loss, count: 1 }, at);
    switch (loss.how) {
      case 'dies':
        return { of: 'a node that dies', prediction: predictGaleraLoss(layers()) };
      case 'silent':
        return { of: 'a node that stops responding', prediction: predictGaleraSilence(layers()) };
      case 'leaves':
        return {
          of: 'the return of a node',
          prediction: predictGaleraJoin(layers()),
          about: 'return',
        };
    }
  },
  ofMany: majorityLossCost,
};

/**
 * The cost of losing the majority. There is none if a majority survives, or if the nodes left
 * cleanly or were only unreachable, because the cluster then recognizes them again.
 */
function majorityLossCost(
  { count, how, returns }: MultiNodeLoss,
  { topology, layers }: LossContext,
): PredictedCost | undefined {
  if (2 * count < votersIn(topology) || how === 'leaves' || returns !== 'anew') return undefined;
  const prediction = predictGaleraBlackStart(layers());
  return prediction && { of: 'the loss of the majority', prediction };
}

const votersIn = ({ machines }: Topology): number =>
  machines.filter(({ services }) =>
    services.some(({ system }) => system === GALERA || system === ARBITRATOR),
  ).length;

export const galeraProduct: Product = {
  name: GALERA,
  topology: galera,
  versions: galeraVersions,
  usualMs: { cluster: 45_000, rejoin: 4_500 },
  files: galeraFiles,
  unknownSetting: UNKNOWN_SETTING,
  effective: galeraEffective,
  losses: galeraLosses,
  costs: galeraCosts,
  recovery: galeraRecovery,
  timers: galeraTimers,
  promise: galeraGuarantees,
  cpu: { underLoadPercent: 37 },
};

const CONNECTS_WITHIN_MS = 5_000;

function galeraTimers(layers: Layers): readonly PeriodicTimer[] {
  const settings = readGaleraServer(configTexts(layers)).settings.filter(
    ({ section }) => section === '',
  );
  const reported = (name: string) => Number(lastOf(settings, name)?.value ?? 1);
  const commit = reported('innodb_flush_log_at_trx_commit');
  const flushes: PeriodicTimer = {
    name: 'innodb_flush_log_at_timeout',
    tick: 'a log flush',
    periodMs: Math.max(1, reported('innodb_flush_log_at_timeout')) * 1_000,
    isRelevantTo: ({ fault, isOfMany }) =>
      isOfMany && (fault === 'power-cycle' || (fault === 'kill' && commit === 0)),
    // The node that flushed last sends its rows to the others.
    sources: ({ targets }) => targets.map(logFlushes),
  };
  const checks: PeriodicTimer = {
    name: 'evs.inactive_check_period',
    tick: 'a check for unresponsive nodes',
    periodMs: checkPeriodMs(layers),
    isRelevantTo: ({ loss }) => loss !== undefined && loss.how !== 'leaves',
  };
  return commit === 0 || commit === 2 ? [flushes, checks] : [checks];
}

const logFlushes =
  (machine: Machine): TickSource =>
  async (onTick, clock) => {
    await using open = new AsyncDisposableStack();
    const sql = open.adopt(await connectSql(machine, CONNECTS_WITHIN_MS), (one) => one.destroy());
    const flushed = async () =>
      `${await sql.query("SHOW GLOBAL STATUS LIKE 'Innodb_lsn_flushed'")}`;
    open.use(await watchCounter(flushed)(onTick, clock));
    return open.move();
  };
