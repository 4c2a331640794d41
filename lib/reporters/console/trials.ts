import Table from 'cli-table3';
import type { Assertion } from '../../core/history/history.ts';
import type { Finding, Measure } from '../../core/verdict/measure.ts';
import type { Report } from '../../core/verdict/report.ts';
import type { Judgement } from '../../core/verdict/verdict.ts';
import { exitCodes } from '../../core/verdict/verdict.ts';
import { clopperPearson } from '../../statistics/clopper-pearson.ts';
import { formatRateInterval } from '../../statistics/format-rate.ts';
import { formatTrialSummary } from '../../statistics/format-summary.ts';
import { judgeTrials } from '../../statistics/judge-trials.ts';
import { summarizeTrials } from '../../statistics/summarize-trials.ts';
import { trialOf } from '../facts/trial-of.ts';
import { formatSubject } from '../text/format.ts';
import { phaseMedians } from './phase-medians.ts';

/**
 * A table of several trials of one scenario. Each assertion has its values with their spread, and
 * its violation rate with a confidence bound.
 */
export function trialsReport(reports: readonly Report[]): string {
  const [first] = reports;
  if (first === undefined) return '';
  const table = new Table({
    head: ['measure', 'subject', 'value', 'violated'],
    style: { head: [], border: [], compact: true },
    wordWrap: true,
    colWidths: [17, 16, 44, 24],
  });
  table.push(...rowsOf(reports));
  const verdicts = reports.map(({ verdict }) => verdict.kind);
  const counts = [...Map.groupBy(verdicts, (kind) => kind)].map(
    ([kind, all]) => `${all.length} ${kind}`,
  );
  const { title, scenario } = first.history.header;
  return [
    `${title}  (${scenario}, ${reports.length} trials: ${counts.join(', ')})`,
    table.toString(),
    ...phaseMedians(reports),
  ].join('\n');
}

interface Found {
  readonly measure: Measure;
  readonly subject: string;
  readonly expectation: Assertion;
  readonly finding: Finding;
  readonly verdict: Judgement['verdict'];
}

function rowsOf(reports: readonly Report[]): readonly string[][] {
  const found = reports.flatMap(({ verdict }) =>
    verdict.judgements.map(
      ({ measure, finding, expectation, verdict: kind, asTrial }): Found => ({
        measure,
        expectation,
        finding,
        subject: formatSubject(finding.subject),
        verdict: asTrial ?? kind,
      }),
    ),
  );
  const rows = Map.groupBy(found, ({ measure, expectation, subject }) =>
    [measure.name, expectation.atMost, JSON.stringify(expectation.rate), subject].join('\n'),
  );
  return [...rows.values()].flatMap((all) => {
    const [one] = all;
    return one === undefined ? [] : [rowOf(one, all)];
  });
}

function rowOf({ measure, subject }: Found, all: readonly Found[]): string[] {
  const summary = summarizeTrials(all.map(({ finding }) => trialOf(finding)));
  const decided = all.filter(({ verdict }) => verdict === 'pass' || verdict === 'fail');
  const violated = decided.filter(({ verdict }) => verdict === 'fail').length;
  const rate =
    decided.length === 0 ? 'unknown' : formatRateInterval(clopperPearson(violated, decided.length));
  return [measure.name, subject, formatTrialSummary(summary, measure), rate];
}

/**
 * Prints the verdict of each assertion on a rate over all trials, and returns their common exit
 * code.
 */
export function concludeTrials(reports: readonly Report[], print: (line: string) => void): number {
  const { kind, rates } = judgeTrials(reports);
  for (const rate of rates) print(`${rate.kind} over all trials: ${rate.because}`);
  return exitCodes[kind];
}
