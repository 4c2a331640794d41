import { expect, test } from 'vitest';
import { failureOf, type Outcome, parseEvent } from './outcome.ts';

const failed: Outcome = {
  exitCode: 2,
  output: '',
  logFile: '/a.log',
  requests: [],
  events: ['db2', 'db1'].map((host) => ({
    type: 'failed',
    task: 'Install',
    host,
    error: 'Failed to update\napt cache',
  })),
};

test('a refused host is named although the error does not name it', () => {
  const { message, hint } = failureOf({
    ...failed,
    requests: [{ outcome: 'refused', host: 'repo.test', error: '' }],
  });
  expect(message).toBe(
    "the task 'Install' failed on db1, db2: Failed to update apt cache; the machines were not allowed to reach repo.test",
  );
  // It may be the deployment's own API.
  expect(hint).toMatch(/`names`.*`packageSources`/);
  expect(hint).not.toContain('repo.test');
});

test('a listed source that is down is no mistake in the playbook', () => {
  expect(failureOf(failed).code).toBe('USAGE');
  expect(
    failureOf({
      ...failed,
      requests: [{ outcome: 'unreachable', host: 'repo.test', error: 'timed out' }],
    }).code,
  ).toBe('PROVISION');
});

test('a missing collection comes with the command that installs it', () => {
  const output =
    "[ERROR]: couldn't resolve module/action 'acme.db.user'. This often indicates a misspelling\n";
  expect(failureOf({ ...failed, events: [], output }).hint).toContain(
    'collection install -p collections acme.db`',
  );
});

test('mayFail is not advised for an undefined variable', () => {
  const error = "Error while resolving value for 'content': 'prot' is undefined";
  const { hint } = failureOf({
    ...failed,
    events: [{ type: 'failed', task: 'Write', host: 'db1', error }],
  });
  expect(hint).toMatch(/^Correct the name of the variable/);
});

const failedWith = (error: string): Outcome => ({
  ...failed,
  events: [{ type: 'failed', task: 'Do', host: 'db1', error }],
});

test.for([
  ['cannot create /sys/kernel/mm/transparent_hugepage/enabled: Permission denied', true],
  ['Failed to set time: Operation not permitted', true],
  ['Destination /etc/default/grub does not exist !', true],
  ['Timeout when waiting for 127.0.0.1:5000', false],
  ['ssh: connect to host 10.0.0.3 port 22: No route to host', false],
  ["No package matching 'mariadb-sever' is available", false],
  ['Could not find or access /project/dev/my.cnf', false],
] as const)('for "%s", mayFail is advised: %s', ([error, isAdvised]) => {
  expect(failureOf(failedWith(error)).hint.includes('mayFail')).toBe(isAdvised);
});

test('a journal is shown, and leads to mayFail only if the task has started that unit', () => {
  const failedUnits = [
    { machine: 'db1', unit: 'auditd.service', lines: ['Operation not permitted'] },
  ];
  const waiting = failureOf({ ...failedWith('Timeout'), failedUnits });
  expect(waiting.message).toMatch(/auditd.service has failed on db1.*\n +Operation not permitted$/);
  expect(waiting.hint).not.toContain('mayFail');
  expect(failureOf({ ...failedWith('Job for auditd.service failed'), failedUnits }).hint).toContain(
    'mayFail',
  );
});

test.for(['{"user":"CORP\\deploy"}', '{"type":"CORP"}'])(
  'the broken event %s gets a message that does not quote it',
  (line) => {
    expect(() => parseEvent(line, new Map())).toThrow(
      /^expected an event from Ansible's container, found another line$/,
    );
  },
);

test('a sudo that cannot read /etc/shadow points to the AppArmor of the host', () => {
  const error =
    'sudo: PAM account management error: Authentication service cannot retrieve authentication info';
  const events = [{ type: 'failed', task: 'Gathering Facts', host: 'db1', error }] as const;
  expect(failureOf({ ...failed, events }).hint).toContain('unix-chkpwd');
});

test.for([
  ['PROVISION', 'Required device-mapper target(s) not detected in your kernel'],
  ['PROVISION', 'modprobe: FATAL: Module ip_vs not found'],
  ['USAGE', 'Job for mariadb.service failed'],
] as const)('a task that only a server can do fails no change: %s for %s', ([code, error]) => {
  expect(failureOf(failedWith(error), true).code).toBe(code);
  expect(failureOf(failedWith(error)).code).toBe('USAGE');
});

test('SBD without its watchdog fails no change', () => {
  const lines = ["error: Seems as if '/dev/watchdog' isn't a valid watchdog-device"];
  const failedUnits = [{ machine: 'db1', unit: 'sbd.service', lines }];
  const outcome = { ...failedWith('A dependency job for corosync.service failed'), failedUnits };
  expect(failureOf(outcome, true)).toMatchObject({
    code: 'PROVISION',
    hint: expect.stringContaining('SBD needs'),
  });
});
