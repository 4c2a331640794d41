import { type ZodType, z } from 'zod';
import { checkCall } from './check-call.ts';

/** Builds a part of a scenario from options that a scenario file can contain. */
export interface Recipe<Made extends object> {
  /** Its name in scenario files. Suites use the same name in camelCase. */
  readonly word: string;
  /** The schema of its options, with descriptions that editors show. */
  readonly options: ZodType;
  /** Builds it from options that `options` has parsed. */
  make(given: unknown): Made;
}

/** A function for suites that scenario files can refer to as well. */
export type Builder<Given, Made extends object> = BuilderFunction<Given, Made> & {
  readonly recipe: Recipe<Made>;
};

type BuilderFunction<Given, Made> =
  Record<never, never> extends Given ? (given?: Given) => Made : (given: Given) => Made;

export interface RecipeDefinition<Written, Further, Made extends object> {
  readonly word: string;
  /**
   * Checks only the types of the options and describes them. `make` rejects invalid combinations.
   */
  readonly options: ZodType<Written>;
  /** May accept options that files cannot express, such as functions. */
  readonly make: (given: Written & Partial<Further>) => Made;
}

interface Origin {
  readonly word: string;
  readonly options: ZodType;
  readonly given: object;
}

/** The origin is stored outside the built value, so that a modified copy does not inherit it. */
const origins = new WeakMap<object, Origin>();

/** Defines a function for suites together with its syntax in scenario files. */
export function recipe<Written extends object, Made extends object, Further = unknown>({
  word,
  options,
  make,
}: RecipeDefinition<Written, Further, Made>): Builder<Written & Partial<Further>, Made> {
  type Options = Written & Partial<Further>;
  const build = (given: Options): Made => {
    const made = make(given);
    origins.set(made, { word, options, given });
    return made;
  };
  const callee = (written: Options = {} as Options): Made => {
    checkCall(written, { name: word, callee, schema: options });
    return build(written);
  };
  const own: Recipe<Made> = { word, options, make: (given) => build(given as Options) };
  return Object.assign(callee, { recipe: own }) as Builder<Options, Made>;
}

/** The name of a recipe and the options that it was called with. */
export interface Made {
  readonly word: string;
  readonly given: object;
}

/** Why a value cannot be written to a scenario file. */
export interface NotSerialisable {
  readonly because: string;
}

/**
 * How a scenario file would express a value that a recipe built. A modified value is a copy and has
 * no origin, so it is never mistaken for the original.
 */
export function originOf(made: object): Made | NotSerialisable {
  const origin = origins.get(made);
  if (origin === undefined) return { because: 'it was built or modified in TypeScript' };
  const { word, options, given } = origin;
  const encoded = z.safeEncode(options, given);
  if (encoded.success) return { word, given };
  const why = encoded.error.issues.map(({ path, message }) => [...path, message].join(': '));
  return { because: `${word} has options that a scenario file cannot express (${why.join('; ')})` };
}
