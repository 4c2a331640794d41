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
  expect(failureOf(failed).hint).toContain('mayFail');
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
