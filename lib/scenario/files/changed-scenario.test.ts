import { expect, test } from 'vitest';
import { withOptions } from './changed-scenario.ts';

test('one option changes, the others stay, and a bare name gets its first option', () => {
  const named = {
    rabbitmq: { queue: 'mirrored', policy: { haMode: 'all', haSyncMode: 'automatic' } },
  };
  expect(withOptions(named, { policy: { haSyncMode: 'manual' } })).toEqual({
    rabbitmq: { queue: 'mirrored', policy: { haMode: 'all', haSyncMode: 'manual' } },
  });
  expect(withOptions('galera', { arbitrators: 0 })).toEqual({ galera: { arbitrators: 0 } });
  expect(withOptions('galera', {})).toBe('galera');
});
