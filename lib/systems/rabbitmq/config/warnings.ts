import type { Caveat } from '../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { percentLikeDiskLimit } from './checks/disk-limit.ts';
import { lateFlushes } from './checks/late-flush.ts';
import { blocksPublishers } from './checks/memory-limit.ts';
import { withoutPauseNodes } from './checks/pause-if-all-down.ts';
import { shortTableWait } from './checks/table-wait.ts';
import { isInSchema, isKnownTerm, isLine } from './known-names.ts';
import { bytesOf } from './normalize.ts';

/**
 * Warnings about settings that RabbitMQ treats differently from what their author probably expects.
 */
export const rabbitmqCaveats = (settings: readonly ParsedSetting[]): readonly Caveat[] => [
  ...shortTableWait(settings),
  ...lateFlushes(settings),
  ...withoutPauseNodes(settings),
  ...percentLikeDiskLimit(settings),
  ...settings.flatMap((setting): readonly Caveat[] => {
    const { written } = setting;
    if (isLine(setting) && !isInSchema(written) && isKnownTerm(`rabbit.${written}`)) {
      const words = `rabbitmq does not start with ${written} in ${setting.file}: this setting belongs in advanced.config`;
      return [{ setting, words, stops: true }];
    }
    return blocksPublishers(setting)
      ? [{ setting, words: blockedMessage(setting), stops: true }]
      : [];
  }),
];

function blockedMessage({ written, value }: ParsedSetting): string {
  // A fraction cannot have a missing unit.
  const bytes = /^[\d.]+$/.test(value) ? 0 : (bytesOf(value) ?? 0);
  const meant = bytes > 0 && bytes < 1_000_000 ? `; did you mean ${bytes}MB?` : '';
  return `rabbitmq itself needs more memory than ${written} allows (${bytes} bytes), so all publishers are blocked permanently${meant}`;
}
