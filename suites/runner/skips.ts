import type { TestResult } from './test-result.ts';

/** The largest share of the tests that may be skipped. Above it, the run fails. */
const SKIPPED_AT_MOST = 0.1;

const SCENARIO_TESTS = /^suites\/(?!advice\/|bench\/|runner\/)/;
const SMOKE_TESTS = /^suites\/smoke\/|\.smoke\.test\.ts$/;

/** Why a test was skipped: from its note, or from its name if the reason was known before it ran. */
export const skipNoteOf = ({ test, note }: TestResult): string =>
  note ?? /\(skipped: ([^)]*)\)/.exec(test)?.[1] ?? 'no reason given';

/** The number of skipped tests for each reason. The reason is the start of the note, up to a colon. */
export function skipsByReason(tests: readonly TestResult[]): Readonly<Record<string, number>> {
  const groups = Map.groupBy(tests.filter(isSkipped), (one) => skipNoteOf(one).replace(/:.*/s, ''));
  return Object.fromEntries([...groups].map(([reason, { length }]) => [reason, length]));
}

/**
 * The failures of a run that skipped too much. Scenario tests have a cap of their own, because
 * thousands of unit tests would otherwise hide their skips.
 */
export function tooManySkips(tests: readonly TestResult[]): readonly string[] {
  const smoke = tests.filter((one) => SMOKE_TESTS.test(one.file) && isSkipped(one));
  if (smoke.length > 0) return [`the smoke suite may skip no test, and skipped ${smoke.length}`];
  const counted = tests.filter((one) => one.state !== 'unfinished' && !isExempt(one));
  const kinds = Map.groupBy(counted, ({ file }) =>
    SCENARIO_TESTS.test(file) ? 'scenario tests' : 'tests without a scenario',
  );
  return [...kinds].flatMap(([kind, own]) => {
    const skipped = own.filter(isSkipped).length;
    if (skipped <= SKIPPED_AT_MOST * own.length) return [];
    return [`${skipped} of ${own.length} ${kind} were skipped, which is more than one in ten`];
  });
}

export const isSkipped = ({ state }: TestResult): boolean => state === 'skipped';

const isExempt = (test: TestResult): boolean =>
  isSkipped(test) && skipNoteOf(test).startsWith('missing ');
