// Two clusters side by side may be too much for a host. Their times then say little, and the arms take turns instead.
import type { Sample } from './outcome.ts';
import type { GateTrial } from './trial.ts';

const FEWEST_SPOILT = 4;

/** Whether a slow host has spoilt most samples of a pair of runs. */
export function isCrowded(samples: readonly Sample[]): boolean {
  const spoilt = samples.filter(isSpoilt).length;
  return spoilt >= FEWEST_SPOILT && 2 * spoilt > samples.length;
}

/** The host is slow for a moment during most black starts. That matters only if it hides what the sample is for. */
function isSpoilt({ heldUp, isProven, claims, findings }: Sample): boolean {
  const isLimited = (name: string): boolean => claims.some(({ measure }) => measure.name === name);
  const isBlurred = findings.some(
    ({ measure, span, caution }) =>
      isLimited(measure.name) &&
      caution !== '' &&
      span !== undefined &&
      span.atLeast < span.atMost / 2,
  );
  const isUnknown = claims.some(({ verdict }) => verdict === 'unknown');
  return heldUp !== undefined && (!isProven || isUnknown || isBlurred);
}

/** Whether a slow host kept a run from getting to its faults. Such a run says nothing about its arm. */
export const neverBegan = ({ heldUp, error, steady, samples }: GateTrial): boolean =>
  samples.length === 0 && (steady === 'slow host' || (error !== undefined && heldUp !== undefined));

/** A slow host excuses a time, but never a loss or a product that ended by itself. */
export const isEvidence = ({ error, heldUp, findings, samples }: GateTrial): boolean =>
  (error !== undefined && heldUp === undefined) ||
  samples.length > 0 ||
  findings.some(({ measure, span }) => measure.kind === 'safety' && (span?.atLeast ?? 0) > 0);
