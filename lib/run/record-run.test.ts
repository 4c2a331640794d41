import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Docker from 'dockerode';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { PreparedRun } from './prepare-run.ts';
import { recordRun } from './record-run.ts';
import { reportRun } from './report-run.ts';
import { namedScenarios } from './selection/from-arguments.ts';
import { savedScenarioPath } from './selection/save.ts';

let reports = '';
beforeEach(() => {
  reports = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(reports, { recursive: true }));

const skipped = { code: 'CAPABILITY', message: 'this Docker host lacks a clock', hint: 'Buy one.' };

async function preparedRun(): Promise<PreparedRun> {
  const [scenario] = await namedScenarios(['ledger-kill'], undefined);
  if (scenario === undefined) throw new RangeError('no scenario ledger-kill');
  return {
    wanted: scenario,
    scenario,
    config: {},
    medium: 'memory',
    needs: new Set(),
    skipped,
    // It is never called, because a skipped run starts nothing.
    ready: { docker: new Docker(), images: new Map(), versions: { engine: 'none' } },
    offered: { lacking: new Map(), degrader: 'none', trials: [] },
  };
}

test('a skipped run gives its reason, and can be read and replayed', async () => {
  const { folder } = await recordRun(await preparedRun(), { seed: 7, reports });
  const { report, files } = await reportRun({ folder }, { env: {} });
  expect(report.verdict).toMatchObject({ kind: 'skipped', hint: 'Buy one.' });
  expect(report.verdict.because).toContain('lacks a clock');
  expect(report.history.header).toMatchObject({
    seed: 7,
    scenario: 'ledger-kill',
    replay: 'blackstart run ledger-kill --seed 7',
    versions: { engine: 'none' },
  });
  expect([savedScenarioPath(folder), files.html].filter((path) => !existsSync(path))).toEqual([]);
});

test('the caller can supply the replay command', async () => {
  const { folder } = await recordRun(await preparedRun(), {
    reports,
    replay: (made) => `inspect ${made}`,
  });
  const { report } = await reportRun({ folder }, { env: {} });
  expect(report.history.header.replay).toBe(`inspect ${folder}`);
});
