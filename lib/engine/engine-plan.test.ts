import { expect, test } from 'vitest';
import { type HostFacts, planEngine } from './engine-plan.ts';

const freshServer: HostFacts = {
  answers: false,
  explicit: false,
  installed: false,
  root: true,
  debian: true,
  terminal: false,
  permission: undefined,
};

test('a Docker daemon that responds is always used', () => {
  expect(planEngine({ ...freshServer, answers: true, permission: 'yes' })).toEqual({ kind: 'use' });
});

test('root on Debian without a terminal installs Docker', () => {
  expect(planEngine(freshServer)).toEqual({ kind: 'install', ask: 'no' });
});

test('Docker is only started if it is installed but not running', () => {
  expect(planEngine({ ...freshServer, installed: true })).toEqual({ kind: 'start', ask: 'no' });
});

test('a user at a terminal is asked first', () => {
  expect(planEngine({ ...freshServer, terminal: true })).toEqual({ kind: 'install', ask: 'first' });
});

test('BLACKSTART_INSTALL_ENGINE=1 skips the question', () => {
  expect(planEngine({ ...freshServer, terminal: true, permission: 'yes' })).toEqual({
    kind: 'install',
    ask: 'no',
  });
});

test.each<[string, Partial<HostFacts>]>([
  ['an explicitly chosen daemon that does not respond', { explicit: true, permission: 'yes' }],
  ['a permission that was denied', { permission: 'no' }],
  ['a user who is not root', { root: false, permission: 'yes' }],
  ['a distribution that is not like Debian', { debian: false }],
])('%s: nothing is installed', (_, facts) => {
  expect(planEngine({ ...freshServer, ...facts }).kind).toBe('refuse');
});
