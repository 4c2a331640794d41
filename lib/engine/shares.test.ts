import { expect, test } from 'vitest';
import { HARDWARE_SHARES, serviceShares } from './shares.ts';

const PROGRAM = 1_024;
/** Most that the kernel takes: MAX_SHARES in kernel/sched/sched.h. */
const MOST = 2 ** 18;

test('a service goes before other programs only where the harness goes before it', () => {
  expect(serviceShares({ yields: false, isHarnessFirst: true })).toBeGreaterThan(PROGRAM);
  expect(serviceShares({ yields: false, isHarnessFirst: false })).toBe(PROGRAM);
});

test.each([true, false])(
  'hardware goes far before a service, and that far before one that gives way (harness first: %s)',
  (isHarnessFirst) => {
    const usual = serviceShares({ yields: false, isHarnessFirst });
    expect(HARDWARE_SHARES).toBeGreaterThan(10 * usual);
    expect(HARDWARE_SHARES).toBeLessThanOrEqual(MOST);
    expect(usual).toBeGreaterThan(10 * serviceShares({ yields: true, isHarnessFirst }));
  },
);
