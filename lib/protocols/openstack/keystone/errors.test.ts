import { expect, test } from 'vitest';
import { classifyError, classifyResponse, notSent } from './errors.ts';

const keystones = { 'x-openstack-request-id': 'req-1' };

test.each([400, 401, 403])('%i from Keystone means that nothing was written', (status) => {
  expect(classifyResponse({ status, headers: keystones })).toMatchObject({
    type: 'fail',
    error: { code: `HTTP_${status}` },
  });
});

test.each([500, 409, 404, 503])(
  '%i from Keystone means that the write may have happened',
  (status) => {
    expect(classifyResponse({ status, headers: keystones })).toEqual({
      type: 'info',
      error: { code: `HTTP_${status}`, message: 'returned by Keystone' },
    });
  },
);

test('503 from a proxy means that no Keystone received the request', () => {
  expect(classifyResponse({ status: 503, headers: {} })).toMatchObject({
    type: 'fail',
    error: { code: 'HTTP_503', message: expect.stringMatching(/^HAProxy/) },
  });
});

test.each([401, 500, 502, 504])('%i from a proxy proves nothing', (status) => {
  expect(classifyResponse({ status, headers: {} })).toEqual({
    type: 'info',
    error: { code: `HTTP_${status}`, message: 'returned by a proxy in front of Keystone' },
  });
});

test('an error is classified by whether a connection was open', () => {
  const reset = Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
  expect(classifyError(reset)).toEqual({
    type: 'info',
    error: { code: 'ECONNRESET', message: 'socket hang up' },
  });
  expect(notSent(reset)).toEqual({
    type: 'fail',
    error: { code: 'NOT_SENT', message: 'no connection: socket hang up' },
  });
});
