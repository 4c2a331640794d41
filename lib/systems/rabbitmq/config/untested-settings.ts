import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';

/**
 * www.rabbitmq.com/docs/3.13/memory. A consumer timeout closes the channel with "delivery
 * acknowledgement on channel 1 timed out".
 */
export const untestedRabbitmqSettings = whyUntestable([
  {
    names: /^consumer_timeout$/,
    isRisky: isLess,
    why: 'no consumer in a run keeps a message this long, and after this time its channel is closed',
  },
  {
    names: /^vm_memory_high_watermark\..+/,
    isRisky: isLess,
    why: 'no run fills a node’s memory, and above this limit publishers are blocked',
  },
  {
    names: /^max_message_size$/,
    isRisky: isLess,
    why: 'no run sends a large message, and messages above this limit are rejected',
  },
]);
