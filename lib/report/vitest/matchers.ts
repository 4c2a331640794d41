import type { MatcherState } from 'vitest';
import { UsageError } from '../../core/errors/errors.ts';
import type { Assertion } from '../../core/history/format/assertion.ts';
import { formatMs } from '../../core/text/duration.ts';
import { inconclusive, rulesOutPass } from '../../core/verdict/gap.ts';
import { judge } from '../../core/verdict/judge.ts';
import type { Subject } from '../../core/verdict/measure.ts';
import type { Report } from '../../core/verdict/report.ts';
import type { Verdict } from '../../core/verdict/verdict.ts';
import {
  availability,
  noPhantoms,
  nothingLost,
  rto,
  twoPrimaries,
} from '../../judge/measures/assertions.ts';
import { explain, isConclusive } from './failure-message.ts';
import { type Judged, judgedFrom } from './matcher-input.ts';
import { type RecoveryOptions, subjectFilter } from './select-recovery.ts';

/**
 * Matchers for the result of `runScenario` or `judgeFile`. A run without enough evidence (unknown,
 * skipped, error) fails each matcher and its `.not`, with the reason.
 */
export interface BlackstartMatchers<Result> {
  /** All assertions of the scenario hold, and the run is conclusive. */
  toPass(): Result;
  /**
   * Service was restored within `ms` after each fault (RTO). `options.clock` selects the kind of
   * recovery.
   */
  toRecoverWithin(ms: number, options?: RecoveryOptions): Result;
  /** Every acknowledged write is on every node at the end (RPO 0). */
  toLoseNothing(): Result;
  /** The final reads contain no write that failed or was never sent. */
  toHaveNoPhantoms(): Result;
  /** There was no split brain: at no time did two machines act as primary. */
  toNeverHaveTwoPrimaries(): Result;
  /** At least this percentage of the operations since the first fault succeeded in time. */
  toStayAvailable(percent: number): Result;
}

interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

type State = Pick<MatcherState, 'isNot'>;

/** For `expect.extend`. */
export const matchers = {
  toPass(this: State, received: unknown) {
    const judged = judgedFrom(received);
    return matcherResult(this, judged, 'to pass', judged.report.verdict);
  },
  toRecoverWithin(this: State, received: unknown, ms: number, options: RecoveryOptions = {}) {
    assertArgument(ms >= 0, 'a duration in ms', ms);
    const judged = judgedFrom(received);
    const assertion = rto[options.clock ?? 'all'].atMost(ms);
    const isMeant = subjectFilter(judged.report.history.header, options);
    const statement = `to recover within ${formatMs(ms)} (${assertion.measure})`;
    return matcherResult(
      this,
      judged,
      statement,
      judgeAssertion(judged.report, assertion, isMeant),
    );
  },
  toLoseNothing(this: State, received: unknown) {
    return matchAssertion(this, received, 'to lose nothing', nothingLost);
  },
  toHaveNoPhantoms(this: State, received: unknown) {
    return matchAssertion(this, received, 'to have no phantoms', noPhantoms);
  },
  toNeverHaveTwoPrimaries(this: State, received: unknown) {
    return matchAssertion(this, received, 'to never have two primaries', twoPrimaries.never);
  },
  toStayAvailable(this: State, received: unknown, percent: number) {
    assertArgument(percent >= 0 && percent <= 100, 'a share in percent, from 0 to 100', percent);
    const assertion = availability.atLeast(percent);
    return matchAssertion(this, received, `to stay available for ${percent} %`, assertion);
  },
};

/** Rejects an impossible limit, with which `.not` would always pass. */
function assertArgument(holds: boolean, what: string, found: number): void {
  if (holds) return;
  throw new UsageError(`expected ${what}, found ${found}`, {
    hint: 'For example toRecoverWithin(seconds(8)), toStayAvailable(99.9).',
  });
}

function matchAssertion(
  state: State,
  received: unknown,
  statement: string,
  assertion: Assertion,
): MatcherResult {
  const judged = judgedFrom(received);
  return matcherResult(state, judged, statement, judgeAssertion(judged.report, assertion));
}

/** An inconclusive verdict fails the matcher, with or without `.not`. */
function matcherResult(
  { isNot }: State,
  judged: Judged,
  statement: string,
  verdict: Verdict,
): MatcherResult {
  return {
    pass: isConclusive(verdict) ? verdict.kind === 'pass' : isNot,
    message: () => explain(judged, { statement, verdict, isNot }),
  };
}

/** Judges a report against one assertion, for the selected subjects. */
function judgeAssertion(
  { history, measurements, verdict }: Report,
  assertion: Assertion,
  isMeant: (subject: Subject) => boolean = () => true,
): Verdict {
  const matching = measurements.filter(({ measure }) => measure.name === assertion.measure);
  const measures = matching.map(({ measure, findings }) => ({
    ...measure,
    of: () => findings.filter(({ subject }) => isMeant(subject)),
  }));
  // A program may have added reasons of its own.
  const added = verdict.inconclusiveReasons.slice(verdict.gaps.filter(rulesOutPass).length);
  const gaps = [...verdict.gaps, ...added.map((because) => inconclusive('unproven', because))];
  return judge({ history, measures, gaps, expect: [assertion], waivers: [] });
}
