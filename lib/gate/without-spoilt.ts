import type { TrialFinding } from '../statistics/trial-findings.ts';
import { scatterOf } from './scatter.ts';
import { type Margin, withMargin } from './verdict/margin.ts';

type Findings = readonly (TrialFinding | undefined)[];

/**
 * The baseline's times without those that a slow host has made unsure by more than a candidate may differ: "up to 6 s"
 * would speak against every run of a candidate that is the same.
 *
 * All runs have the same limit, and a long time meets a slow moment sooner than a short one. So what is left tends to
 * the short side, which makes a pass harder. That is an argument and a simulation (comparison.test.ts), and no proof.
 */
export function withoutSpoilt(baseline: Findings, margin: Margin): Findings {
  const ends = baseline.flatMap((one) => one?.span?.atMost ?? []).toSorted((a, b) => a - b);
  const usual = ends[Math.floor(ends.length / 2)] ?? 0;
  const clear = baseline.flatMap((one) => (one?.caution === '' ? (one.span ?? []) : []));
  const scatter = margin.scatter ? (scatterOf(clear, margin) ?? 0) : 0;
  const limit = withMargin(margin, usual) - usual + scatter;
  const isSpoilt = ({ caution, span }: TrialFinding): boolean =>
    caution !== '' && span !== undefined && span.atMost - span.atLeast > limit;
  return baseline.map((one) => (one !== undefined && isSpoilt(one) ? undefined : one));
}
