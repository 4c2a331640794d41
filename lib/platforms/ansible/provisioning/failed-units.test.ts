import { expect, test } from 'vitest';
import { stillFailed } from '../units/health-checks.ts';
import type { UnitProperties } from '../units/unit-state.ts';
import { isOwnFailure } from './failed-units.ts';

test.for<[string, boolean]>([
  ['seed.sh: line 3: psql: command not found', true],
  ['bind() to 0.0.0.0:80 failed (98: Address already in use)', true],
  ['write error: No space left on device', true],
  ['Error sending status request (Operation not permitted)', false],
  ['Could not open device at /dev/ipmi0', false],
  ['Unable to monitor any SMART enabled devices', false],
  ['curl: (6) Could not resolve host: example.com', false],
])('whether a unit that logs "%s" would fail on a server too', ([line, isOwn]) => {
  expect(isOwnFailure({ lines: [line, "seed.service: Failed with result 'exit-code'."] })).toBe(
    isOwn,
  );
});

test.for<[string, Partial<UnitProperties>, boolean]>([
  ['has failed again', { ActiveState: 'failed', Result: 'exit-code' }, true],
  ['was not started by the boot', { UnitFileState: 'disabled' }, true],
  ['was transient', { UnitFileState: '', FragmentPath: '' }, true],
  ['runs now', { ActiveState: 'active' }, false],
  ['has done its job since', { ConditionTimestampMonotonic: 7 }, false],
  ['was masked', { UnitFileState: 'masked' }, false],
  [
    'came with a package, and was disabled',
    { UnitFileState: 'disabled', FragmentPath: '/lib/systemd/system/nginx.service' },
    false,
  ],
])('a unit that provisioning has left failed, and that %s', ([, now, counts]) => {
  const unit = {
    ActiveState: 'inactive',
    UnitFileState: 'enabled',
    FragmentPath: '/etc/systemd/system/seed.service',
    Result: 'success',
    ConditionTimestampMonotonic: 0,
    Job: [0, '/'],
    ...now,
  } as UnitProperties;
  expect(stillFailed(unit)?.code).toBe(counts ? 'failed' : undefined);
});
