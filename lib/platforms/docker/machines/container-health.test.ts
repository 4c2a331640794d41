import { expect, test } from 'vitest';
import { checkContainerHealth } from './container-health.ts';

const time = (ms: number) => new Date(ms).toISOString();

/** Docker last saw the check pass at 10 s. If it is run now, it fails, and prints its command. */
const checked = ({
  Test = ['CMD', 'ping'],
  notBefore = 20_000,
  startedAt = 0,
  Status = 'healthy',
  RestartCount = 0,
}) =>
  checkContainerHealth(
    {
      RestartCount,
      Config: { Healthcheck: { Test } },
      State: {
        Status: 'running',
        StartedAt: time(startedAt),
        Health: { Status, Log: [{ Start: time(10_000), ExitCode: 0 }] },
      },
    },
    {
      notBefore,
      run: async (argv) => ({ exitCode: 1, output: argv.join('|') }),
      mask: (text) => text.replace('hunter2', '***'),
    },
  );

test('a container that Docker still calls healthy is checked again', async () => {
  expect(await checked({})).toEqual({
    problem: 'its health check exits with code 1: ping',
    isStarting: false,
    code: 'refused',
  });
});

test('a recent result of Docker counts, unless it is from before a restart', async () => {
  expect(await checked({ notBefore: 9_000 })).toBeUndefined();
  expect(await checked({ notBefore: 9_000, startedAt: 11_000 })).toBeDefined();
});

test('a shell command runs in a shell, and its output is masked', async () => {
  expect((await checked({ Test: ['CMD-SHELL', 'ping -p hunter2'] }))?.problem).toContain(
    '/bin/sh|-c|ping -p ***',
  );
});

test('a disabled check passes', async () => {
  expect(await checked({ Test: ['NONE'] })).toBeUndefined();
});

test('a start period gives more time, but not to a crash loop', async () => {
  expect((await checked({ Status: 'starting', RestartCount: 1 }))?.isStarting).toBe(true);
  expect((await checked({ Status: 'starting', RestartCount: 2 }))?.isStarting).toBe(false);
});
