import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../../../core/package-folder.ts';
import { differencesTable, unlisted } from './known-differences.ts';
import { differencesOf } from './survey.ts';

test('the table of the manual is the list', async () => {
  const path = join(packageFolder, 'docs/reference/ansible-machines.md');
  const page = readFileSync(path, 'utf8');
  const table = /^\| \| in a machine .*(\n\|.*)*/m;
  expect(page).toMatch(table);
  await expect(page.replace(table, differencesTable)).toMatchFileSnapshot(path);
});

test.for([
  ['sysctl net.ipv4.ip_forward', '0', '1'],
  ['sysctl net.core.somaxconn', '4096', undefined],
  ['sysctl net.core.rmem_max', '212992', '4096 (read-only)'],
  ['fact virtualization_type', 'kvm', 'container'],
  ['device /dev/null', 'crw-rw-rw- root:root', 'crw-rw-rw- nobody:nogroup'],
  ['device /dev/sda', undefined, 'brw-rw---- root:disk'],
  ['limit unit.NOFILE', '1024 524288', '1048576 1048576'],
  ['unit apparmor.service', 'active', 'failed'],
  ['task docker-privileged', 'ok', 'failed to mount sysfs'],
] as const)('the list does not excuse %s: %s → %s', ([key, server, machine]) => {
  const survey = (value: string | undefined) => (value === undefined ? {} : { [key]: value });
  expect(unlisted(differencesOf(survey(server), survey(machine)))).toHaveLength(1);
});

test('equal values and listed differences are accepted', () => {
  const server = { 'task cron': 'ok active', 'task unit-nice': 'ok -5' };
  expect(unlisted(differencesOf(server, { ...server, 'task unit-nice': 'ok 0' }))).toEqual([]);
});
