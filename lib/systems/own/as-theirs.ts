import type { ZodType } from 'zod';
import { HarnessError } from '../../core/errors.ts';
import { ownPlaceOf } from '../../core/own-place.ts';
import { answers, fitting } from './answers.ts';
import type { Asking, ProductDefinition } from './definition.ts';
import { isMisreading } from './misreading.ts';
import { couldNot, doesNotFit, type Part, threw } from './mistakes.ts';
import { reasonOf } from './reason-of.ts';

/**
 * Wraps a definition's functions, so that their errors name the product, the function and the
 * location in the user's file.
 */
export function asTheirs(definition: ProductDefinition): ProductDefinition {
  const { name: product, look, redundancy, failover, vocabularies } = definition;
  const definedAt = ownPlaceOf(new Error(product));
  const part = (name: string): Part => ({ product, name, definedAt });
  return {
    ...definition,
    ...(definition.arguments && {
      arguments: telling(part('arguments'), answers.arguments, definition.arguments),
    }),
    ...(definition.environment && {
      environment: telling(part('environment'), answers.environment, definition.environment),
    }),
    look: namingMachines(part('look'), asking(part('look'), answers.look, look)),
    ...(redundancy && {
      redundancy: telling(part('redundancy'), answers.redundancy, redundancy),
    }),
    ...(failover && { failover: telling(part('failover'), answers.failover, failover) }),
    vocabularies: Object.fromEntries(
      Object.entries(vocabularies).map(([word, own]) => [
        word,
        askingAsTheirs(own, (name) => part(`vocabularies.${word}.${name}`)),
      ]),
    ),
  };
}

const askingAsTheirs = (
  { execute, prepare, readAll }: Asking,
  part: (name: string) => Part,
): Asking => ({
  execute: asking(part('execute'), answers.execute, execute),
  ...(prepare && { prepare: making(part('prepare'), prepare) }),
  ...(readAll && { readAll: reading(part('readAll'), readAll) }),
});

/** Wraps a function that contacts no node. Anything that it throws is a bug in the definition. */
const telling =
  <Told extends readonly unknown[], Answer>(
    part: Part,
    expected: ZodType,
    tell: (...told: Told) => Answer,
  ) =>
  (...told: Told): Answer => {
    try {
      return fitting(part, expected, tell(...told));
    } catch (thrown) {
      throw threw(part, thrown);
    }
  };

/**
 * Wraps a function that contacts a node. The node may be down, so only a ReferenceError or an
 * invalid result counts as a bug.
 */
const asking =
  <Told extends readonly unknown[], Answer>(
    part: Part,
    expected: ZodType,
    ask: (...told: Told) => Promise<Answer>,
  ) =>
  async (...told: Told): Promise<Answer> => {
    try {
      return fitting(part, expected, await ask(...told));
    } catch (thrown) {
      throw thrown instanceof ReferenceError ? threw(part, thrown) : thrown;
    }
  };

/** Checks that the reported members are machine names, because they are compared between nodes. */
const namingMachines =
  (part: Part, look: ProductDefinition['look']): ProductDefinition['look'] =>
  async (node, all, signal) => {
    const said = await look(node, all, signal);
    const names = all.map(({ name }) => name);
    const stranger = said.members?.find((one) => !names.includes(one));
    if (stranger === undefined) return said;
    throw doesNotFit(part, [
      `'${stranger}' among members (expected names of machines: ${names.join(', ')})`,
    ]);
  };

/**
 * Wraps `readAll`. Its error is recorded and read after the run, so the message must be complete.
 */
const reading =
  (part: Part, readAll: NonNullable<Asking['readAll']>): NonNullable<Asking['readAll']> =>
  async (node) => {
    try {
      return await asking(part, answers.readAll, readAll)(node);
    } catch (thrown) {
      if (thrown instanceof HarnessError) throw thrown;
      if (isMisreading(thrown)) throw threw(part, thrown);
      throw new Error(reasonOf(thrown).message, { cause: thrown });
    }
  };

/** Wraps `prepare`, which must succeed before any operation is sent. */
const making =
  <Told extends readonly unknown[]>(part: Part, make: (...told: Told) => Promise<void>) =>
  async (...told: Told): Promise<void> => {
    try {
      await make(...told);
    } catch (thrown) {
      throw couldNot(part, thrown);
    }
  };
