import {
  type DurabilitySetting,
  durabilityIn,
  type Loss,
  NOTHING_LOST,
} from '../../../../model/product/durability.ts';
import type { ConfigTexts } from '../../../../model/product/parsed-setting.ts';
import { readRabbitmqFiles } from './parse.ts';

/** Quorum queues use their own majority, whatever the partition handling is. */
const exceptQuorumQueues = (what: string): Loss => ({
  extent: 'some',
  needsPartition: true,
  loses: `${what}; quorum queues lose nothing`,
});

/**
 * The data that may be lost with these settings. docs/reference/systems/rabbitmq.md lists where each loss was
 * measured.
 */
export function rabbitmqLosses(texts: ConfigTexts): readonly DurabilitySetting[] {
  // {pause_if_all_down, [...], ignore} in Erlang's terms.
  const settings = readRabbitmqFiles(texts).settings.map((one) => ({
    ...one,
    value: one.value.replace(/^\{(\w+),.*\}$/s, '$1'),
  }));
  return durabilityIn('rabbitmq', settings, [
    {
      knob: 'cluster_partition_handling',
      unset: 'ignore',
      loses: {
        pause_minority: {
          extent: 'none',
          loses: `${NOTHING_LOST}, if the mirrors are synchronised: the minority side pauses`,
        },
        autoheal: exceptQuorumQueues('the messages that the losing side of a partition accepted'),
        ignore: exceptQuorumQueues(
          'the messages that one side of a partition accepted: both sides have a leader and never merge',
        ),
        pause_if_all_down: exceptQuorumQueues(
          'the messages that one side of a partition accepted, if both sides can reach a listed node',
        ),
      },
    },
  ]);
}
