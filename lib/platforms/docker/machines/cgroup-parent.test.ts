import { expect, test } from 'vitest';
import { parentForDriver } from './cgroup-parent.ts';

test.each([
  ['cgroupfs', false, '/'],
  ['systemd', false, undefined],
  ['cgroupfs', true, undefined],
  ['none', false, undefined],
])(
  'with the cgroup driver %s and rootless %s, the parent cgroup is %s',
  (driver, rootless, parent) => {
    expect(parentForDriver(driver, rootless)).toBe(parent);
  },
);
