import { isLess, whyBeyondRuns } from '../../core/beyond-runs.ts';

/** www.rabbitmq.com/docs/3.13/memory; a channel ends with "delivery acknowledgement on channel 1 timed out". */
export const beyondRabbitmqRuns = whyBeyondRuns([
  {
    ...{ names: /^consumer_timeout$/, isRisky: isLess },
    why: 'no consumer of a run keeps a message for so long: after that its channel is closed',
  },
  {
    ...{ names: /^vm_memory_high_watermark\..+/, isRisky: isLess },
    why: 'no run fills a node’s memory: from there on publishers are blocked',
  },
  {
    names: /^max_message_size$/,
    isRisky: isLess,
    why: 'no message of a run is large: larger ones are refused',
  },
]);
