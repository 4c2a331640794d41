import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { containerPolicy, whyNotRestarted } from './restart-policy.ts';

test.for([
  ['always', 0, 0, true],
  ['unless-stopped', 0, 0, true],
  ['on-failure', 0, 255, true],
  ['on-failure', 0, 0, false],
  ['on-failure', 3, 255, true],
  ['on-failure', 2, 255, false],
  ['no', 0, 255, false],
  ['', 0, 255, false],
] as const)(
  'restart: %s:%i, after two restarts and exit code %i, starts at boot: %s',
  ([Name, MaximumRetryCount, exitCode, starts]) => {
    const info = { HostConfig: { RestartPolicy: { Name, MaximumRetryCount } }, RestartCount: 2 };
    expect(whyNotRestarted(info, exitCode) === undefined).toBe(starts);
  },
);

test('crashes use up the restarts of on-failure, although each start resets the count of Docker', async () => {
  const info = {
    State: { Running: false, ExitCode: 137 },
    HostConfig: { RestartPolicy: { Name: 'on-failure', MaximumRetryCount: 2 } },
    RestartCount: 0,
  } as Docker.ContainerInspectInfo;
  const policy = containerPolicy(async () => info);
  for (const reason of [undefined, 'it has used its 2 restarts']) {
    await policy.apply(async () => policy.onStart());
    expect(policy.leftDown(info)).toBe(reason);
  }
});
