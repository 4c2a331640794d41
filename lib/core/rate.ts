import { UsageError } from './errors.ts';
import { type Expectation, type Rate, rateSchema } from './history.ts';

export interface RateOptions {
  /** From 0.5 to below 1; 0.95 if it is not given. */
  readonly confidence?: number | undefined;
}

/**
 * An expectation that at most this share of all trials may violate: `'1 %'`. Only several trials together decide it.
 *
 * @throws UsageError for a share or a confidence that is none
 */
export function violatedInAtMost(
  share: string,
  expectation: Expectation,
  options: RateOptions = {},
): Expectation {
  const rate = rateOf(share, options);
  if (typeof rate !== 'string') return { ...expectation, rate };
  throw new UsageError(rate, {
    hint: "For example lostWrites.inAtMost('1 %', { confidence: 0.95 }).",
  });
}

/** The rate that is meant, or what is wrong with it. A bare number is refused: 0.5 may mean half, or half a percent. */
export function rateOf(share: string, { confidence = 0.95 }: RateOptions): Rate | string {
  const percent = Number(/^\s*([\d.]+)\s*%\s*$/.exec(share)?.[1]);
  return (
    rateSchema.safeParse({ percent, confidence }).data ??
    `expected a share from '0.001 %' to below '100 %' with a confidence from 0.5 to below 1, found '${share}' and ${confidence}`
  );
}
