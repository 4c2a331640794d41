import { z } from 'zod';
import { HarnessError, messageOf } from './errors.ts';

/**
 * A server has answered in a form that Blackstart does not know, or has rejected Blackstart's own query. One such answer
 * means little, because a node that starts or stops may send anything. Only `UnreadableError` ends a run.
 */
export class UnreadableAnswer extends Error {
  readonly asked: string;
  readonly reason: string;
  /** Not masked, and so no part of the message. Undefined if it is not known. */
  readonly answer: unknown;

  constructor(asked: string, reason: string, answer: unknown) {
    super(`cannot parse the answer to ${asked}: ${reason}`);
    this.asked = asked;
    this.reason = reason;
    this.answer = answer;
  }
}

/** Where an answer came from. */
export interface AnswerSource {
  readonly system?: string | undefined;
  readonly machine?: string | undefined;
}

/** The answers have stayed unreadable. The run adds the product, its version and the answer to this error. */
export class UnreadableError extends HarnessError {
  readonly unreadable: UnreadableAnswer;
  readonly source: AnswerSource;

  constructor(unreadable: UnreadableAnswer, source: AnswerSource = {}) {
    super(UNREADABLE_ANSWER, unreadable.message, { hint: UNREADABLE_HINT });
    this.unreadable = unreadable;
    this.source = source;
  }
}

export const UNREADABLE_ANSWER = 'UNREADABLE_ANSWER';

const UNREADABLE_HINT =
  'Blackstart may not support this version, so the run says nothing about the cluster. Use a version from docs/tested-versions.md, and please report this message (see docs/errors.md).';

/** Parses a complete answer. Whatever the parser throws becomes an `UnreadableAnswer`. */
export function parseAnswer<Answer, T>(
  asked: string,
  answer: Answer,
  parser: z.ZodType<T> | ((answer: Answer) => T),
): T {
  try {
    return typeof parser === 'function' ? parser(answer) : parser.parse(answer);
  } catch (error) {
    throw new UnreadableAnswer(asked, reasonOf(error), answer);
  }
}

/** The same for the text of a JSON document. */
export const parseJsonAnswer = <T>(asked: string, text: string, schema: z.ZodType<T>): T =>
  parseAnswer(asked, text, () => schema.parse(JSON.parse(text)));

/** Throws if an answer lacks a field whose default would be taken for the state of the node. */
export function requireFields(
  asked: string,
  answer: Readonly<Record<string, unknown>>,
  names: readonly string[],
): void {
  const missing = names.filter((name) => answer[name] === undefined);
  if (missing.length > 0)
    throw new UnreadableAnswer(asked, `expected ${missing.join(', ')}`, answer);
}

/** A handler for the errors of our own query. `isOfQuery` recognises those that say that the server does not know it. */
export const rethrowOfQuery =
  (asked: string, isOfQuery: (thrown: unknown) => boolean) =>
  (thrown: unknown): never => {
    if (!isOfQuery(thrown)) throw thrown;
    throw new UnreadableAnswer(asked, 'the server rejects the query', messageOf(thrown));
  };

/** The unreadable answer that an error shows, if it shows one. A `TypeError` in our own code does. */
export function unreadableIn(thrown: unknown): UnreadableAnswer | undefined {
  if (thrown instanceof UnreadableAnswer) return thrown;
  if (!(thrown instanceof TypeError)) return undefined;
  // A driver may throw one when its connection breaks.
  const frame = /^\s+at .*:\d+:\d+/m.exec(thrown.stack ?? '')?.[0] ?? '';
  const [, place] = frame.split(LIBRARY);
  if (place === undefined) return undefined;
  return new UnreadableAnswer(`a request of ${place}`, thrown.message, undefined);
}

const LIBRARY = new URL('../../', import.meta.url).pathname;

/** The field `unreadable` for the result of a poll or a check that got this error. */
export function unreadableField(thrown: unknown): { readonly unreadable?: UnreadableAnswer } {
  const unreadable = unreadableIn(thrown);
  return unreadable === undefined ? {} : { unreadable };
}

function reasonOf(error: unknown): string {
  // Its message quotes the text, and may cut a secret in two.
  if (error instanceof SyntaxError) return 'expected JSON';
  const [issue] = error instanceof z.ZodError ? error.issues : [];
  if (issue === undefined) return messageOf(error);
  return [issue.message.replace('Invalid input: ', ''), issue.path.join('.')]
    .filter(Boolean)
    .join(', at ');
}
