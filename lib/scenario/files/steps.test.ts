import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { encodeText } from '../../core/text/encoding.ts';
import { refusalOf } from '../../run/preflight/check-scenario.ts';
import { configurationDigest } from '../../run/recording/setup-versions.ts';
import { headerOf } from '../header.ts';
import { documentOf } from './document-of.ts';
import { readScenario } from './read-scenario.ts';
import { encodeDocument, yamlOf } from './write-scenario.ts';
import { suiteOf } from './write-suite.ts';

const HEAD =
  'name: steps\ntitle: Steps\ntopology: redis-sentinel\nworkloads: [set: { on: redis }]\nexpect: []\n';
const REDIS = '{ named: [redis-1], service: redis }';

function read(text: string, files: Readonly<Record<string, Buffer>> = {}) {
  const folder = temporaryFolder({
    'steps.yaml': text.startsWith('name') ? text : `${HEAD}${text}`,
  });
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  const { setup, schedule } = readScenario(join(folder, 'steps.yaml'));
  return { setup, schedule, path: join(folder, 'steps.yaml') };
}

test('steps keep their words, times and order when a scenario is written and read again', () => {
  const { path, ...first } = read(`
setup: [{ step: { exec: { command: [redis-cli, set, 'a b', "it's $HOME", ''] } }, target: ${REDIS} }]
schedule:
  - { at: 1s, step: stop-service, target: all }
  - { at: after previous, step: { exec: { command: "rm *\\nls", offline: true, exitCode: any, user: redis } }, target: ${REDIS} }
  - { at: 1m 1.5s after previous, step: { start-service: { arguments: [--port, '1'], environment: { A: b=c } } }, target: ${REDIS} }
  - { at: after previous, step: { wait: { until: primary, withinMs: 5s } }, target: ${REDIS} }
  - { at: after previous, step: { move-disk: { from: redis-1 } }, target: { machine: 2 } }`);
  expect(first.schedule[2]?.when).toEqual({ afterPreviousMs: 61_500 });
  const document = documentOf(readScenario(path));
  if ('because' in document) throw new Error(document.because.join());
  const { path: _, ...second } = read(yamlOf(encodeDocument(document, '/')));
  expect(second).toEqual(first);
});

test('events keep their meaning when a scenario is written and read again', () => {
  const kill = 'at: 1s, fault: { kill: { downFor: 1s } }';
  const { path, ...first } = read(`
schedule:
  - { ${kill}, event: { log: '\\d+ keys', on: ${REDIS}, withinMs: 5s, afterMs: 20ms }, target: event }
  - { ${kill}, event: { role: primary }, jitterMs: 500ms, target: { machines: event, service: redis } }
  - { ${kill}, event: { renamed: '*.rdb' }, target: all }
  - { at: 1s, step: { wait: { until: { state: { link: up } } } }, target: ${REDIS} }`);
  expect(first.schedule[0]).toMatchObject({
    jitterMs: 0,
    event: { log: '\\d+ keys', on: { service: 'redis' }, withinMs: 5_000, afterMs: 20 },
    target: { selection: { select: 'event' } },
  });
  const document = documentOf(readScenario(path));
  if ('because' in document) throw new Error(document.because.join());
  const written = encodeDocument(document, '/');
  const { path: _, ...second } = read(yamlOf(written));
  expect(second).toEqual(first);
  expect(suiteOf({ document, written })).toContain(
    "eventNode(), { event: { log: '\\\\d+ keys', withinMs: seconds(5), afterMs: milliseconds(20), on: service('redis', named('redis-1')) } })",
  );
});

test.each([
  ['LF', Buffer.from('echo ä\necho b\n')],
  ['CRLF and a byte order mark', Buffer.from('\ufeffecho ä\r\necho b\r\n')],
  ['UTF-16', Buffer.from('\ufeffecho ä\r\necho b\r\n', 'utf16le')],
])('a script that was saved with %s is the same script', (_, bytes) => {
  const entry = `schedule: [{ at: 0, step: { exec: { script: fix.sh } }, target: ${REDIS} }]`;
  expect(read(entry, { 'fix.sh': bytes }).schedule[0]?.fault.settings['command']).toBe(
    'echo ä\necho b\n',
  );
});

test('a script in Latin-1 keeps its bytes, also in a saved scenario', () => {
  const bytes = Buffer.from('echo Köln\n', 'latin1');
  const entry = `schedule: [{ at: 0, step: { exec: { script: fix.sh } }, target: ${REDIS} }]`;
  const document = documentOf(readScenario(read(entry, { 'fix.sh': bytes }).path));
  if ('because' in document) throw new Error(document.because.join());
  const [saved] = read(yamlOf(encodeDocument(document, '/'))).schedule;
  expect(encodeText(String(saved?.fault.settings['command']))).toEqual(bytes);
});

test.each([
  ["step: stop-service, event: { log: '[a' }, target: all", 'unterminated character class'],
  ["step: { wait: { until: { log: '[a' } } }, target: all", 'unterminated character class'],
  ['step: stop-service, event: { log: a, role: primary }, target: all', 'found log, role'],
  ['step: stop-service, event: { role: leader }, target: all', 'primary'],
  ['step: stop-service, event: { log: a, on: { named: [db] } }, target: all', 'expected a machine'],
  ['step: stop-service, target: event', 'expected an `event` to wait for'],
  [
    'step: { exec: { command: ls } }, target: one',
    'expected a target with a service, because redis-1 runs redis, sentinel',
  ],
  [
    `step: { exec: { withinMs: 1s } }, target: ${REDIS}`,
    'expected command or script, found neither',
  ],
  [`step: { exec: { script: none.sh } }, target: ${REDIS}`, "expected a file, found 'none.sh'"],
  [`step: { exec: { script: big.sh } }, target: ${REDIS}`, 'expected text of at most 100 kB'],
  [`step: { exec: { script: wide.sh } }, target: ${REDIS}`, 'If it is in UTF-16'],
  [
    `step: { wait: { until: primary, command: ls } }, target: ${REDIS}`,
    'expected until or a command',
  ],
  [`fault: { exec: { command: ls } }, target: ${REDIS}`, 'exec is a step'],
  ['step: { kill: { downFor: 1s } }, target: one', 'kill is a fault'],
  ['target: one', 'expected either a fault or a step, found neither'],
  ['step: { move-disk: { from: redis-9 } }, target: one', "found 'redis-9'"],
  ['fault: { replace: { offFor: 1s, hostname: new } }, target: all', 'expected one machine'],
  [
    'fault: { replace: { offFor: 1s, hostname: redis-2 } }, target: one',
    'expected a new host name',
  ],
])('%s is refused with its cause', (entry, words) => {
  expect(() =>
    read(`schedule: [{ at: 0, ${entry} }]`, {
      'big.sh': Buffer.alloc(100_001, 'a'),
      'wide.sh': Buffer.from('ls', 'utf16le'),
    }),
  ).toThrow(words);
});

test('a setup script is recorded with its name, which is no part of the configuration', () => {
  const withSetup = (exec: string) =>
    readScenario(
      read(
        `setup: [{ step: { exec: ${exec} }, target: ${REDIS} }]\nschedule: [{ at: 0, step: { exec: { command: ls } }, target: ${REDIS} }]`,
        { 'fix.sh': Buffer.from('echo a') },
      ).path,
    );
  const named = withSetup('{ script: fix.sh }');
  const { setup } = headerOf(named, { run: '', seed: 0, startedAt: 0, versions: {} });
  expect(setup?.[0]?.settings).toMatchObject({ script: 'fix.sh', command: 'echo a' });
  expect(documentOf(named)).not.toHaveProperty('because');
  expect(configurationDigest(named)).toMatch(/^(?!unknown)/);
  expect(configurationDigest(named)).toBe(configurationDigest(withSetup('{ command: echo a }')));
});

const flap = (repeat: string) =>
  `schedule: [{ at: 1s, fault: { unplug: { lasts: 1s } }, repeat: ${repeat}, target: one }]`;

test('a repetition is kept when a scenario is written as a file or as a suite', () => {
  const { path, schedule } = read(flap('{ times: 5, upFor: 2s }'));
  expect(schedule[0]?.repeat).toEqual({ times: 5, upFor: 2_000 });
  const document = documentOf(readScenario(path));
  if ('because' in document) throw new Error(document.because.join());
  expect(read(yamlOf(encodeDocument(document, '/'))).schedule).toEqual(schedule);
  expect(suiteOf({ document, written: encodeDocument(document, '/') })).toContain(
    '{ repeat: { times: 5, upFor: seconds(2) } }',
  );
});

test.each([1, 2.5, 101])('a fault cannot repeat %d times', (times) => {
  expect(() => read(flap(`{ times: ${times}, upFor: 2s }`))).toThrow(
    /repeat.times: expected (at least 2|a whole number|at most 100), found/,
  );
});

test.each([
  ['event: { state: { link: sync, role: slave } }', undefined],
  ['event: { state: { lnk: sync } }', /a key of the state of redis \(role, link, .*found 'lnk'/],
  [
    'event: { state: { link: syncing } }',
    /link that redis reports \(up, down, sync\), found 'syncing'/,
  ],
  ['event: { log: a, on: { machines: replicas, of: redis } }', undefined],
])('the dry run checks %s', (event, refusal) => {
  const { path } = read(`schedule: [{ at: 0, ${event}, step: stop-service, target: event }]`);
  expect(refusalOf(readScenario(path))?.message).toEqual(refusal && expect.stringMatching(refusal));
});

test.each([
  ['event: { role: replica }, step: stop-service', 'galera has no role replica'],
  ['step: { wait: { until: { state: { state: Donor } } } }', 'Synced, Donor/Desynced'],
])('the dry run refuses %s on Galera', (entry, refusal) => {
  const head = HEAD.replace('redis-sentinel', 'galera').replace('on: redis', 'on: galera');
  const { path } = read(`${head}schedule: [{ at: 0, ${entry}, target: all }]`);
  expect(refusalOf(readScenario(path))?.message).toContain(refusal);
});
