import { expect, test } from 'vitest';
import { classifyError } from './client.ts';

test('after any error on an open connection, the request may have been served', () => {
  const reset = Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
  expect(classifyError(reset)).toEqual({
    type: 'info',
    error: { code: 'ECONNRESET', message: 'socket hang up' },
  });
  expect(classifyError('what')).toMatchObject({ error: { code: 'UNKNOWN' } });
});
