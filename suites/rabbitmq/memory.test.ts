import { expect } from 'vitest';
import { fails, passes, test } from '../support/scenario-test.ts';
import { rabbitmqMemoryMark, rabbitmqSmallLog } from './memory.ts';

test(
  'a broker at its memory high watermark blocks publishers',
  fails(rabbitmqMemoryMark, ['unavailability']),
  ({ history }) =>
    expect(history.events.of('log').map(({ line }) => line)).toContainEqual(
      expect.stringContaining('memory resource limit alarm set'),
    ),
);

test('a smaller write-ahead log keeps the broker below the watermark', passes(rabbitmqSmallLog));
