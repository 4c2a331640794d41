import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { duration, writeDuration } from '../../../core/schema/duration.ts';
import {
  type Assertion,
  assertionSchema as assertionDataSchema,
} from '../../../history/format/assertion.ts';
import * as suiteWords from '../../../judge/measures/assertions.ts';
import { measures } from '../../../judge/measures/index.ts';
import { rateOf } from '../../../judge/verdict/assertion-modifiers.ts';
import { foundOneOf } from '../problems/problem.ts';
import { toKebabCase } from './named.ts';

interface SuiteWord {
  /** The name in suites, such as `twoPrimaries.never` or `rto.all.atMost`. */
  readonly word: string;
  readonly value: unknown;
}

/** Every assertion and assertion factory that suites can use. */
const suiteAssertions: readonly SuiteWord[] = Object.entries(suiteWords).flatMap(([word, value]) =>
  wordsIn(word, value),
);

function wordsIn(word: string, value: unknown): readonly SuiteWord[] {
  // Skip the rate helper: a rate is written as a wrapper around its limit.
  if (value === suiteWords.lostWrites) return [];
  if (typeof value !== 'object' || value === null || 'measure' in value) return [{ word, value }];
  return Object.entries(value).flatMap(([part, inner]) => wordsIn(`${word}.${part}`, inner));
}

/** The predefined assertions, by their name in scenario files, such as `nothing-lost`. */
export const namedAssertions: ReadonlyMap<string, Assertion> = new Map(
  suiteAssertions.flatMap(({ word, value }) => {
    const { success, data } = assertionDataSchema.safeParse(value);
    return success ? [[toKebabCase(word), data] as const] : [];
  }),
);

/** The suite name and argument that express a limit, or undefined if there is none. */
export function suiteWordFor(
  measure: string,
  atMost: number,
): { readonly word: string; readonly given?: number } | undefined {
  const makes = (value: unknown, given: number) =>
    typeof value === 'function' && isDeepStrictEqual(value(given), { measure, atMost });
  for (const { word, value } of suiteAssertions) {
    if (isDeepStrictEqual(value, { measure, atMost })) return { word };
  }
  // A minimum availability is the complement of a maximum share of failures.
  for (const given of [atMost, 100 - atMost]) {
    const maker = suiteAssertions.find(({ value }) => makes(value, given));
    if (maker !== undefined) return { word: maker.word, given };
  }
  return undefined;
}

/** An assertion in scenario file syntax. */
export const assertionSchema = z.union(
  [
    z.enum([...namedAssertions.keys()]),
    z.strictObject({
      measure: z
        .enum(measures.map(({ name }) => name))
        .describe('The measure to check; docs/reference/measures.md defines each.'),
      atMost: z
        .union([z.number(), z.string()], { error: 'expected a number or a duration' })
        .describe('The largest allowed value: a duration, a count or a percentage.'),
      ofFault: z
        .int()
        .min(1)
        .optional()
        .describe('Applies only to this fault of the schedule, counted from 1.'),
      ofWorkload: z.string().optional().describe('Applies only to this workload.'),
      ofSystem: z.string().optional().describe('Applies only to this system.'),
      violatedInAtMost: z
        .string({ error: "expected a percentage such as '1 %'" })
        .optional()
        .describe(
          "The share of trials that may violate the limit, such as '1 %'. It is evaluated by run --trials.",
        ),
      confidence: z
        .number()
        .optional()
        .describe('The confidence with which the trials must show that share. Default: 0.95.'),
    }),
  ],
  {
    error: ({ input }) =>
      `expected { measure, atMost } or the name of an assertion, ${foundOneOf([...namedAssertions.keys()], input)}`,
  },
);

export type AssertionEntry = z.output<typeof assertionSchema>;

/**
 * Parses an assertion. Returns an error message if it is invalid, such as a limit in the wrong
 * unit.
 */
export function assertionOf(entry: AssertionEntry): Assertion | string {
  if (typeof entry === 'string') {
    return namedAssertions.get(entry) ?? `there is no assertion named '${entry}'`;
  }
  const { measure, ofFault, ofWorkload, ofSystem, violatedInAtMost, confidence } = entry;
  const atMost = limitOf(entry);
  if (typeof atMost === 'string') return atMost;
  if (violatedInAtMost === undefined && confidence !== undefined)
    return 'expected violatedInAtMost together with confidence';
  const rate =
    violatedInAtMost === undefined ? undefined : rateOf(violatedInAtMost, { confidence });
  if (typeof rate === 'string') return rate;
  return {
    measure,
    atMost,
    ...(rate === undefined ? {} : { rate }),
    ...(ofFault === undefined ? {} : { blow: ofFault - 1 }),
    ...(ofWorkload === undefined ? {} : { workload: ofWorkload }),
    ...(ofSystem === undefined ? {} : { system: ofSystem }),
  };
}

/** Whether a measure's limits are durations. */
export const isDuration = (measure: string): boolean =>
  measures.find(({ name }) => name === measure)?.unit === 'ms';

/** A limit in the unit of its measure, or an error message. */
export function limitOf({ measure, atMost }: Exclude<AssertionEntry, string>): number | string {
  if (typeof atMost === 'number') return atMost;
  const unit = measures.find(({ name }) => name === measure)?.unit;
  if (unit !== 'ms') return `expected a number (${measure} is a ${unit}), found '${atMost}'`;
  const read = duration.safeParse(atMost);
  return read.success ? read.data : `expected a duration such as '10s', found '${atMost}'`;
}

/** Converts an assertion to scenario file syntax. */
export function assertionEntryOf(assertion: Assertion): AssertionEntry {
  const { measure, atMost, blow: faultIndex, workload, system, rate } = assertion;
  const isPlain = (faultIndex ?? workload ?? system ?? rate) === undefined;
  const word = [...namedAssertions].find(
    ([, { measure: name, atMost: most }]) => name === measure && most === atMost,
  );
  if (isPlain && word !== undefined) return word[0];
  return {
    measure,
    atMost: isDuration(measure) ? writeDuration(atMost) : atMost,
    ...(faultIndex === undefined ? {} : { ofFault: faultIndex + 1 }),
    ...(workload === undefined ? {} : { ofWorkload: workload }),
    ...(system === undefined ? {} : { ofSystem: system }),
    ...(rate === undefined
      ? {}
      : { violatedInAtMost: `${rate.percent} %`, confidence: rate.confidence }),
  };
}
