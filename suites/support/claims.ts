import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test as register, type TestContext } from 'vitest';
import {
  consoleReport,
  heldUpByHost,
  type Report,
  runScenario,
  type Scenario,
} from '../../lib/index.ts';
import { meanwhile } from './meanwhile.ts';

/** What a test demands of a scenario, as data: the control matrix is made of it, too (suites/controls.ts). */
export interface Claim {
  readonly scenario: Scenario;
  /** By these measures it must fail, and by no others. None: all that it expects must hold. */
  readonly failsBy: readonly string[];
  readonly unless?: Exception;
}

/** Whether a run is one that chance made different. It is judged, or skipped, here and not by the claim. */
type Exception = (report: Report, context: TestContext) => boolean;

/** Every expectation holds, beyond doubt. */
export const passes = (scenario: Scenario, more: Pick<Claim, 'unless'> = {}): Claim => ({
  ...{ scenario, failsBy: [] },
  ...more,
});

/** The configuration is known to be bad: each of these measures sees it, no other, and without a doubt. */
export const fails = (
  scenario: Scenario,
  failsBy: readonly [string, ...string[]],
  more: Pick<Claim, 'unless'> = {},
): Claim => ({ scenario, failsBy, ...more });

const claims: Claim[] = [];
let registersTests = true;

/**
 * Loads test files of suites without running them, and returns what all files loaded so far demand.
 * From then on, no suite that this process loads registers a test.
 */
export async function readClaims(files: readonly string[]): Promise<readonly Claim[]> {
  registersTests = false;
  for (const file of files) await import(pathToFileURL(file).href);
  return claims;
}

/** A test of a suite: a sentence, what it demands, and what else must be seen in the run. */
export function test(sentence: string, claim: Claim, look?: (report: Report) => void): void {
  claims.push(claim);
  if (!registersTests) return;
  register(sentence, async (context) => {
    const report = await runClaim(claim, context);
    if (claim.unless?.(report, context) !== true) expectVerdict(report, claim.failsBy);
    look?.(report);
  });
}

/**
 * Runs a scenario that a claim is made of: that it passes, or fails by these measures. Where this host
 * alone keeps it from showing either, the test is skipped, with a note that `npm test` counts.
 */
async function runClaim({ scenario, failsBy }: Claim, context: TestContext): Promise<Report> {
  // The command that repeats the run must name a subfolder, as `blackstart run` does not search them.
  const folder = dirname(context.task.file.name);
  const { report } = await runScenario(scenario, {
    progress: console.error,
    ...(folder !== 'suites' && { suites: folder }),
  });
  const why = heldUpByHost(report, failsBy);
  if (why !== undefined) context.skip(`not shown: ${scenario.name}: ${why}`);
  return report;
}

function expectVerdict(report: Report, failsBy: readonly string[]): void {
  const words = consoleReport(report, { colour: 'no' }) + meanwhile(report);
  const { kind, doubts, judgements } = report.verdict;
  expect(kind, words).toBe(failsBy.length === 0 ? 'pass' : 'fail');
  expect(doubts, words).toEqual([]);
  const failed = judgements.filter(({ verdict }) => verdict === 'fail');
  expect(new Set(failed.map(({ measure }) => measure.name)), words).toEqual(new Set(failsBy));
}

/** What a measure found first; undefined where it found nothing for certain. */
export function firstValue({ measurements }: Report, name: string): number | undefined {
  const found = measurements.find(({ measure }) => measure.name === name)?.findings[0];
  return found?.status === 'known' ? found.value : undefined;
}
