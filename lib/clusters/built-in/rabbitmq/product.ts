import { seconds } from '../../../core/text/duration.ts';
import {
  between,
  cuttingPower,
  group,
  inTurn,
  isolating,
  killing,
  losingPackets,
  oneMachine,
  pausing,
  restarting,
  stallingDisk,
  withRole,
} from '../../../faults/moves.ts';
import { twoPrimaries } from '../../../judge/measures/assertions.ts';
import type { Layers } from '../../../model/product/layers.ts';
import { type Costs, costOfLeader } from '../../../model/product/loss.ts';
import { lastOf } from '../../../model/product/parsed-setting.ts';
import type { PeriodicTimer } from '../../../model/product/periodic-timer.ts';
import type { Prediction } from '../../../model/product/prediction.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import { all, majority } from '../../../model/scenario/target.ts';
import { queue } from '../../../workloads/queue.ts';
import { configTexts } from '../../config-files/read.ts';
import { blocksPublishers } from './config/checks/disk-limit.ts';
import { rabbitmqLosses } from './config/data-loss.ts';
import { rabbitmqEffective } from './config/effective.ts';
import { rabbitmqFiles } from './config/file-kinds.ts';
import { readRabbitmqFiles } from './config/parse.ts';
import { RABBITMQ } from './constants.ts';
import {
  defaultQueueType,
  predictRabbitmqKill,
  predictRabbitmqQuorumSilence,
  predictRabbitmqSilence,
  tickTimeSeconds,
} from './predict.ts';
import { rabbitmqRecovery } from './recovery.ts';
import { rabbitmq } from './topology.ts';
import { rabbitmqVersions } from './versions.ts';

/**
 * Erlang checks its connections four times per net_ticktime (kernel: net_tickintensity). A busy
 * connection carries no tick.
 */
const rabbitmqTimers = (layers: Layers): readonly PeriodicTimer[] => [
  {
    name: 'net_ticktime',
    tick: 'a check for unresponsive nodes',
    periodMs: (tickTimeSeconds(layers) * 1_000) / 4,
    isRelevantTo: ({ loss }) => loss?.how === 'silent',
  },
];

/** RabbitMQ's guarantees, limited to those that its suites verify. */
const rabbitmqGuarantees: ProductPromise = {
  usual: () => ({
    topology: rabbitmq(),
    workloads: [queue({ ratePerSecond: 50, deadlineMs: seconds(2) })],
  }),
  moves: [
    killing(withRole('primary'), between(2, 6)),
    killing(oneMachine, between(2, 6)),
    pausing(oneMachine, between(1, 3)),
    cuttingPower(withRole('primary'), between(8, 18)),
    cuttingPower(oneMachine, between(8, 18)),
    isolating(oneMachine, between(12, 18)),
    stallingDisk(oneMachine, between(1, 10)),
    losingPackets(oneMachine, between(3, 8)),
    cuttingPower(group(all()), between(2, 6)),
    cuttingPower(group(majority()), between(8, 12)),
    restarting(inTurn()),
  ],
  expect: [twoPrimaries.never],
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
  without: [
    'pauses of more than 3 s: pause_minority does not detect a node that was frozen for longer than net_ticktime',
  ],
};

export const rabbitmqCosts: Costs = {
  carrier: 'rabbitmq',
  of: (loss, { topology: { settings }, layers }) => {
    // The formulas are those of a cluster in which the other nodes are a majority.
    if ('mode' in settings || Number(settings['nodes']) < 3) return undefined;
    // In a combined topology, each setting is prefixed with the name of its topology.
    const reported = settings['queue'] ?? settings['rabbitmq queue'];
    // A queue that is declared without a type gets the default_queue_type of the files.
    const queue = reported === 'plain' ? defaultQueueType(layers()) : reported;
    if (loss.role === 'replica' || queue === 'classic') return undefined;
    const silence = queue === 'quorum' ? predictRabbitmqQuorumSilence : predictRabbitmqSilence;
    const prediction = loss.how === 'silent' ? silence(layers()) : predictRabbitmqKill();
    return isBlocked(layers())
      ? { of: 'blocked publishers', prediction: endless(prediction) }
      : costOfLeader('the queue’s leader', loss, prediction);
  },
};

function isBlocked(layers: Layers): boolean {
  const { settings } = readRabbitmqFiles(configTexts(layers));
  const limit = lastOf(settings, 'vm_memory_high_watermark');
  return limit !== undefined && blocksPublishers(limit);
}

/** Publishers are blocked even before the fault, so the outage never ends. */
function endless({ parts }: Prediction): Prediction {
  const never = Number.POSITIVE_INFINITY;
  const extent = { minMs: never, maxMs: never, ends: 'by hand' } as const;
  const blocked = { part: 'clients back', knob: 'vm_memory_high_watermark', ...extent } as const;
  return { ...extent, parts: [...parts, blocked] };
}

export const rabbitmqProduct: Product = {
  name: RABBITMQ,
  topology: rabbitmq,
  versions: rabbitmqVersions,
  usualMs: { cluster: 60_000, rejoin: 6_000 },
  files: rabbitmqFiles,
  unknownSetting: /tried to set ([^\s,]+), but there is no setting with that name/,
  effective: rabbitmqEffective,
  losses: rabbitmqLosses,
  costs: rabbitmqCosts,
  recovery: rabbitmqRecovery,
  timers: rabbitmqTimers,
  promise: rabbitmqGuarantees,
  cpu: { underLoadPercent: 56 },
};
