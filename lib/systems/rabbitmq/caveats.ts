import type { Caveat } from '../../core/caveat.ts';
import type { ParsedSetting } from '../../core/found-setting.ts';
import { percentLikeDiskLimit } from './disk-limit.ts';
import { isInSchema, isKnownTerm, isLine } from './known-names.ts';
import { lateFlushes } from './late-flush.ts';
import { blocksPublishers } from './memory-limit.ts';
import { bytesOf } from './one-spelling.ts';
import { withoutPauseNodes } from './pause-nodes.ts';
import { shortTableWait } from './table-wait.ts';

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
