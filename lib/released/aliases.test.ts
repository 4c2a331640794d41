import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runInProcess } from '../cli/testing/run-in-process.ts';
import { parseMargin } from '../features/gate/plan/margin.ts';
import { logins, ofBlow, ofFault, readScenario, rto, set } from '../index.ts';
import { diskStoreMedium } from '../platforms/docker/disks/store.ts';
import { literalReport } from '../report/testing/literal-report.ts';
import { subjectFilter } from '../report/vitest/select-recovery.ts';

// written.test.ts loads the released etcd example, which uses `look` and `vocabularies`.

test('ofBlow is ofFault', () => {
  expect(ofBlow(2, rto.all.atMost(1))).toEqual(ofFault(2, rto.all.atMost(1)));
});

test('lanes sets the number of clients, also if the workload has a default of its own', () => {
  expect([set({ lanes: 3 }), set({ clients: 3 }), logins({ lanes: 3 })]).toMatchObject(
    Array(3).fill({ lanes: 3 }),
  );
});

test('an option under both names is refused', () => {
  expect(() => set({ lanes: 3, clients: 4 })).toThrow('clients or its old name lanes, found both');
});

test.for([
  ['lanes', 'ofBlow'],
  ['clients', 'ofFault'],
])('a scenario file may say %s and %s', ([clients, fault]) => {
  const folder = mkdtempSync(join(tmpdir(), 'blackstart-aliases-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'mine.yaml');
  writeFileSync(
    file,
    `name: mine
title: A node is killed
topology: galera
workloads: [{ set: { ${clients}: 3 } }]
schedule: [{ at: 1s, fault: { kill: { downFor: 1s } }, target: one }]
expect: [{ measure: rto.all, atMost: 9s, ${fault}: 1 }]
`,
  );
  expect(readScenario(file)).toMatchObject({ workloads: [{ lanes: 3 }], expect: [{ blow: 0 }] });
});

test('sweep --blow is --fault', async () => {
  const words = ['sweep', 'edge-losses', '--seed', '1', '--period', '2s', '--dry-run', '--json'];
  const [first, second] = [
    await runInProcess([...words, '--fault', '1']),
    await runInProcess([...words, '--fault', '2']),
  ];
  const old = await runInProcess([...words, '--blow', '2']);
  expect(second.stdout).not.toBe(first.stdout);
  expect(old.stdout).toBe(second.stdout);
});

test('the matcher option blow is fault', () => {
  const { header } = literalReport({}).history;
  expect([{ faultIndex: 0 }, { faultIndex: 1 }].map(subjectFilter(header, { blow: 1 }))).toEqual([
    true,
    false,
  ]);
});

test('the margin scatter is noise', () => {
  expect(parseMargin('10%,scatter')).toEqual(parseMargin('10%,noise'));
  expect(parseMargin('10%,noise')).not.toEqual(parseMargin('10%'));
});

test.for(['BLACKSTART_RACK', 'BLACKSTART_DISK_STORE'])('%s chooses the disk store', (name) => {
  expect(diskStoreMedium({ [name]: 'disk' })).toBe('disk');
});
