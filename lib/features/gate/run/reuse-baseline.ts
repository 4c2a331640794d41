import { type Margin, withMargin } from '../plan/margin.ts';
import { MIN_PAIRS } from '../plan/plan.ts';
import { isSame } from '../verdict/assertions.ts';
import type { Sample } from '../verdict/outcome.ts';
import type { GateTrial } from '../verdict/trial.ts';
import type { BaselineStore } from './baseline-store.ts';
import type { RunTrial } from './trial-control.ts';

/** This many new samples of a fault must agree with the stored ones. */
const CONFIRMING = 2;

/** A new time may be outside the range of the stored times by this share of the margin. */
const TOLERANCE = 1 / 4;

/**
 * Reuses baseline samples from an earlier gate, once new samples have confirmed them. This happens
 * only on a host that cannot run two clusters at once: side by side, the baseline costs no extra
 * time.
 */
export const reusingBaseline =
  (run: RunTrial, store: BaselineStore, margin: Margin): RunTrial =>
  async (key, control) => {
    if (key.arm !== 'baseline' || key.pair > 0) return run(key, control);
    const fresh: Sample[] = [];
    const reused: Sample[] = [];
    let { hasRoom = false } = control;
    const storedFor = (fault: number, pair: number): Sample | undefined => {
      const own = fresh.filter((sample) => sample.fault === fault);
      const setUp = own[0]?.setUp;
      if (hasRoom || setUp === undefined || own.length < CONFIRMING) return undefined;
      const stored = store.read(setUp);
      const isConfirmed = own.every((sample) => agrees(sample, stored, margin));
      return isConfirmed ? stored.find((sample) => sample.pair === pair) : undefined;
    };
    const trial = await run(key, {
      ...control,
      onRoom: () => {
        hasRoom = true;
        control.onRoom();
      },
      onSample: (sample) => {
        fresh.push(sample);
        control.onSample(sample);
      },
      next: async () => {
        for (;;) {
          const request = await control.next();
          const stored = request && storedFor(request.fault, request.pair);
          if (stored === undefined) return request;
          const sample = { ...stored, scenario: key.scenario, isReused: true };
          reused.push(sample);
          control.onSample(sample);
        }
      },
    });
    storeSamples(trial, store);
    return { ...trial, samples: [...trial.samples, ...reused] };
  };

/**
 * Whether a sample is valid, and each of its times with a limit is in the range of the stored ones.
 */
function agrees(sample: Sample, stored: readonly Sample[], margin: Margin): boolean {
  const limited = sample.findings.filter((one) =>
    sample.assertions.some((assertion) => isSame(assertion, one)),
  );
  const isInRange = limited.every((one) => {
    const spans = stored.flatMap(
      ({ findings }) => findings.find((its) => isSame(its, one))?.span ?? [],
    );
    const shortest = Math.min(...spans.map(({ atLeast }) => atLeast));
    const longest = Math.max(...spans.map(({ atMost }) => atMost));
    const tolerance = TOLERANCE * (withMargin(margin, shortest) - shortest);
    const { atLeast = Number.NaN, atMost = Number.NaN } = one.span ?? {};
    return atMost >= shortest - tolerance && atLeast <= longest + tolerance;
  });
  return isValid(sample) && isInRange;
}

/**
 * Stores a run's samples. Keeping only the good samples of a fault would make the baseline seem
 * better than it is, so one bad sample deletes all stored samples of that fault.
 */
function storeSamples({ samples, assertions, unrecovered }: GateTrial, store: BaselineStore): void {
  const isRunSound =
    unrecovered === undefined && assertions.every(({ verdict }) => verdict === 'pass');
  for (const [setUp, all] of Map.groupBy(samples, (sample) => sample.setUp)) {
    if (setUp === undefined) continue;
    if (!isRunSound || !all.every(isValid)) store.write(setUp, []);
    else if (all.length >= MIN_PAIRS) store.write(setUp, all);
  }
}

const isValid = ({ isProven, notRecovered, assertions, findings }: Sample): boolean =>
  isProven &&
  notRecovered === undefined &&
  assertions.every(({ verdict }) => verdict === 'pass') &&
  findings.every(({ span }) => span === undefined || Number.isFinite(span.atMost));
