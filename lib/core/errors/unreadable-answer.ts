import { z } from 'zod';
import { HarnessError, messageOf } from './errors.ts';

/**
 * A server has answered in a form that Blackstart does not know, or has rejected Blackstart's own query. One such answer
 * means little, because a node that starts or stops may send anything. Only `UnreadableError` ends a run.
 */
export class UnreadableAnswer extends Error {
  readonly asked: string;
  readonly reason: string;
  /** The raw answer, if it is known. It may contain secrets, so it is not part of the message. */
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

/**
 * A server's answers have stayed unparsable. The run adds the product, its version and the answer
 * to this error.
 */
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
  'Blackstart may not support this version, so the run says nothing about the cluster. Use a version from docs/reference/tested-versions.md, and please report this message (see docs/guides/errors.md).';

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

/** Like `parseAnswer`, for a JSON text with a schema. */
export const parseJsonAnswer = <T>(asked: string, text: string, schema: z.ZodType<T>): T =>
  parseAnswer(asked, text, () => schema.parse(JSON.parse(text)));

/**
 * Throws if an answer lacks one of these fields. A default value would be mistaken for the state of
 * the node.
 */
export function requireFields(
  asked: string,
  answer: Readonly<Record<string, unknown>>,
  names: readonly string[],
): void {
  const missing = names.filter((name) => answer[name] === undefined);
  if (missing.length > 0)
    throw new UnreadableAnswer(asked, `expected ${missing.join(', ')}`, answer);
}

/**
 * An error handler for one of Blackstart's own queries. If `isOfQuery` says that the server does
 * not support the query, it throws an `UnreadableAnswer`. It rethrows any other error.
 */
export const rethrowOfQuery =
  (asked: string, isOfQuery: (thrown: unknown) => boolean) =>
  (thrown: unknown): never => {
    if (!isOfQuery(thrown)) throw thrown;
    throw new UnreadableAnswer(asked, 'the server rejects the query', messageOf(thrown));
  };

/**
 * The `UnreadableAnswer` behind an error, if there is one. A `TypeError` in Blackstart's own code
 * counts as one.
 */
export function unreadableIn(thrown: unknown): UnreadableAnswer | undefined {
  if (thrown instanceof UnreadableAnswer) return thrown;
  if (!(thrown instanceof TypeError)) return undefined;
  // Only our own stack frames count: a driver may throw a TypeError when its connection breaks.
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
  // The message of a SyntaxError quotes part of the text. That may be half a secret, which masking
  // would miss.
  if (error instanceof SyntaxError) return 'expected JSON';
  const [issue] = error instanceof z.ZodError ? error.issues : [];
  if (issue === undefined) return messageOf(error);
  return [issue.message.replace('Invalid input: ', ''), issue.path.join('.')]
    .filter(Boolean)
    .join(', at ');
}
