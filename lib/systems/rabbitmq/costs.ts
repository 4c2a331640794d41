import { configTexts } from '../../configuration/text/read.ts';
import type { Layers } from '../../core/product/layers.ts';
import { type Costs, costOfLeader } from '../../core/product/loss.ts';
import { lastOf } from '../../core/product/parsed-setting.ts';
import type { Prediction } from '../../core/product/prediction.ts';
import { blocksPublishers } from './config/checks/memory-limit.ts';
import { readRabbitmqFiles } from './config/parse.ts';
import {
  defaultQueueType,
  predictRabbitmqKill,
  predictRabbitmqQuorumSilence,
  predictRabbitmqSilence,
} from './predict.ts';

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
