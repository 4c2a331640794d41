import { expect, test, vi } from 'vitest';
import { mayDropMessages } from './node-status.ts';

test.for([
  [false, [], []],
  [false, [{ definition: { 'ha-mode': 'all' } }], []],
  [true, [{ definition: { expires: 1 } }], []],
  [true, [], [{ definition: { 'max-length-bytes': 1 } }]],
  [true, [], undefined],
] as const)(
  'a policy may explain a queue that is gone: %s for %j and %j',
  async ([may, own, ofOperator]) => {
    const get = async (path: string) =>
      ({ 'policies/%2f': own, 'operator-policies/%2f': ofOperator })[path] ??
      Promise.reject(new Error('401'));
    expect(
      await mayDropMessages({ queuePath: '%2f/jobs', machineOf: String, get, exec: vi.fn() }),
    ).toBe(may);
  },
);
