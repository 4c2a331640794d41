import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';
import { historyOf } from '../../history/event-log.ts';
import { measures } from '../../judge/measures/index.ts';
import { type Report, reportOf } from '../../judge/verdict/report.ts';
import { runInMemory } from '../../testing/simulated/run-in-memory.ts';
import type { ToySettings } from '../../testing/simulated/toy-cluster.ts';
import { endedAs } from '../testing/ended-as.ts';
import { literalReport } from '../testing/literal-report.ts';
import { parseMetrics } from '../testing/parse-metrics.ts';
import { openMetricsReport } from './openmetrics.ts';

async function toyReport(dials: Partial<ToySettings> = {}): Promise<Report> {
  const { history } = await runInMemory({ dials });
  return reportOf(history, measures);
}

const read = (report: Report) => parseMetrics(openMetricsReport(report));
const samplesOf = (report: Report, family: string) =>
  Object.fromEntries(read(report).get(family)?.samples ?? []);

const onToy = 'scenario="toy-kill",clock="all",workload="set",blow="1"';

test('a run has its verdict, its recovery times in seconds, its limits and its losses', async () => {
  const report = await toyReport();
  expect(samplesOf(report, 'blackstart_verdict')).toEqual({
    'scenario="toy-kill",verdict="pass"': 1,
    'scenario="toy-kill",verdict="fail"': 0,
    'scenario="toy-kill",verdict="unknown"': 0,
    'scenario="toy-kill",verdict="skipped"': 0,
    'scenario="toy-kill",verdict="error"': 0,
  });
  const found = report.measurements.find(({ measure }) => measure.name === 'rto.all')?.findings[0];
  const ms = found?.status === 'known' ? found.value : Number.NaN;
  expect(samplesOf(report, 'blackstart_rto_seconds')).toMatchObject({ [onToy]: ms / 1_000 });
  expect(samplesOf(report, 'blackstart_rto_bound_seconds')).toMatchObject({ [onToy]: 2 });
  expect(samplesOf(report, 'blackstart_rto_resolution_seconds')).toMatchObject({ [onToy]: 0.011 });
  expect(samplesOf(report, 'blackstart_acknowledged_writes_lost')).toEqual({
    'scenario="toy-kill",workload="set"': 0,
  });
  expect(samplesOf(report, 'blackstart_run_start_timestamp_seconds')).toEqual({
    'scenario="toy-kill"': 0,
  });
});

test('each clock is a label, and redundancy is labelled with a system', async () => {
  const clocks = Object.keys(samplesOf(await toyReport(), 'blackstart_rto_seconds'));
  expect(clocks.map((labels) => /clock="(\w+)"/.exec(labels)?.[1])).toEqual([
    'any',
    'all',
    'performance',
    'redundancy',
  ]);
  expect(clocks.at(-1)).toBe('scenario="toy-kill",clock="redundancy",system="toy",blow="1"');
});

test('the RPO is described as the length of the loss, in the help text and in the manual', async () => {
  const meaning = 'the period from which acknowledged writes were lost';
  expect(openMetricsReport(await toyReport())).toContain(
    `# HELP blackstart_rpo_seconds Length of ${meaning} (RPO).\n`,
  );
  const page = readFileSync(join(packageFolder, 'docs/reference/formats.md'), 'utf8');
  expect(page.split('\n').find((row) => row.startsWith('| `blackstart_rpo_seconds`'))).toContain(
    `the length of ${meaning}`,
  );
});

test('the unit is declared if a name ends in seconds', async () => {
  for (const [name, { unit }] of read(await toyReport())) {
    expect(unit, name).toBe(name.endsWith('_seconds') ? 'seconds' : undefined);
  }
});

test('docs/reference/formats.md names every metric', async () => {
  const page = readFileSync(join(packageFolder, 'docs/reference/formats.md'), 'utf8');
  const names = [...read(await toyReport({ recovery: 'never' })).keys()];
  const quantities = names.filter((name) => !/_(at_least|resolution|bound)/.test(name));
  expect(quantities).toContain('blackstart_without_value');
  expect(quantities.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});

describe('a missing value is never exported as 0', () => {
  test('a recovery that never came has a lower bound and no recovery time', async () => {
    const report = await toyReport({ recovery: 'never' });
    expect(samplesOf(report, 'blackstart_rto_seconds')).not.toHaveProperty([onToy]);
    expect(samplesOf(report, 'blackstart_rto_at_least_seconds')[onToy]).toBeGreaterThan(2);
    expect(samplesOf(report, 'blackstart_without_value')).toMatchObject({
      'scenario="toy-kill",measure="rto.all",workload="set",blow="1",status="censored"': 1,
    });
  });

  test('a fault without effect has no recovery time', async () => {
    const report = await toyReport({ faults: 'ignored' });
    expect(samplesOf(report, 'blackstart_rto_seconds')).toEqual({});
    expect(samplesOf(report, 'blackstart_acknowledged_writes_lost')).toEqual({});
    expect(samplesOf(report, 'blackstart_without_value')).toMatchObject({
      'scenario="toy-kill",measure="rto.all",workload="set",blow="1",status="doubtful"': 1,
      'scenario="toy-kill",measure="lost-writes",workload="set",status="doubtful"': 1,
    });
  });

  test('a loss is exported even if the run is inconclusive', async () => {
    const { header, events } = (await toyReport({ replicas: 'skips' })).history;
    const cut = historyOf(
      header,
      [...events].filter(({ type }) => type !== 'end'),
    );
    const report = reportOf(cut, measures);
    expect(report.verdict.inconclusiveReasons).not.toEqual([]);
    const [lost] = Object.values(samplesOf(report, 'blackstart_acknowledged_writes_lost'));
    expect(lost).toBeGreaterThan(0);
    expect(samplesOf(report, 'blackstart_rto_seconds')).toEqual({});
  });

  test('a missing final read leaves losses unknown', async () => {
    const { header, events } = (await toyReport()).history;
    const unread = historyOf(
      header,
      [...events].filter(({ type }) => type !== 'final-read'),
    );
    const report = reportOf(unread, measures);
    expect(samplesOf(report, 'blackstart_acknowledged_writes_lost')).toEqual({});
    expect(samplesOf(report, 'blackstart_without_value')).toMatchObject({
      'scenario="toy-kill",measure="lost-writes",workload="set",status="unknown"': 1,
    });
  });

  test.each(['skipped', 'error', 'interrupted'] as const)('a run that ended: %s', async (end) => {
    const report = endedAs(end, (await runInMemory()).history);
    expect(samplesOf(report, 'blackstart_rto_seconds')).toEqual({});
    expect(samplesOf(report, 'blackstart_acknowledged_writes_lost')).toEqual({});
    expect(samplesOf(report, 'blackstart_verdict')).toMatchObject({
      [`scenario="toy-kill",verdict="${report.verdict.kind}"`]: 1,
    });
  });
});

test('names are escaped', () => {
  const report = literalReport({ header: { scenario: 'a "b"\\\n{c}' } });
  expect(samplesOf(report, 'blackstart_run_duration_seconds')).toEqual({
    'scenario="a \\"b\\"\\\\\\n{c}"': 0,
  });
});
