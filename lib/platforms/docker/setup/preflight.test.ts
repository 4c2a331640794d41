import { expect, test } from 'vitest';
import { assess, type DockerFacts } from './preflight.ts';

const enough: DockerFacts = {
  engine: '20.10.24',
  api: '1.41',
  operatingSystem: 'Debian GNU/Linux 12 (bookworm)',
  storage: 'overlay2',
  cgroup: 'v2',
  rootless: false,
  reach: 'direct',
  goesFirst: true,
  memoryAvailableMiB: 4_096,
  diskFreeMiB: 10_000,
};
const needs = { memoryMiB: 750, diskMiB: 1_024 };

const missingIn = (facts: Partial<DockerFacts>) =>
  assess({ ...enough, ...facts }, needs).filter(({ status }) => status === 'missing');

test('a host with enough of everything misses nothing', () => {
  expect(missingIn({})).toEqual([]);
});

test.each<[string, Partial<DockerFacts>]>([
  ['engine', { api: '1.40' }],
  ['rights', { rootless: true }],
  ['reach', { reach: 'elsewhere' }],
  ['reach', { reach: 'no-address' }],
  ['memory', { memoryAvailableMiB: 700 }],
  ['disk', { diskFreeMiB: 500 }],
])('too little %s is missing, with what it disables and how to fix it', (name, facts) => {
  const found = missingIn(facts);
  expect(found.map((check) => check.name)).toEqual([name]);
  expect(found[0]?.disables).toBeTruthy();
  expect(found[0]?.remedy).toBeTruthy();
});

test('an unknown fact does not fail its check', () => {
  expect(missingIn({ memoryAvailableMiB: undefined, diskFreeMiB: undefined })).toEqual([]);
});

test('without real-time priority, the check explains the risk and how to get the priority', () => {
  const given = assess({ ...enough, goesFirst: false }, needs).find(
    ({ name }) => name === 'punctuality',
  );
  expect(given).toMatchObject({
    status: 'ok',
    found: expect.stringMatching(/unknown.*CAP_SYS_NICE/),
  });
});
