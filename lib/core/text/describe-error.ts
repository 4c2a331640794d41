import { HarnessError, messageOf } from '../errors/errors.ts';
import { refusedWrite } from '../errors/write-errors.ts';
import { withoutAnySecret as mask } from './known-secrets.ts';
import { shellQuote } from './shell-quote.ts';
import { shortLines } from './short-line.ts';

/** An error as plain data: to be printed, recorded, or sent to another process. */
export interface ErrorDescription {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  /** Only for an unexpected error that a run records. */
  readonly stack?: string;
}

const BUG = 'This is a bug in Blackstart; please report it (see docs/guides/errors.md).';
const MAX_STACK_LINE_LENGTH = 1_000;

/**
 * Describes anything that was thrown. Everything except a HarnessError or a full disk is a bug, so its stack is
 * kept, with secrets masked. If there is no run to record the stack, it becomes part of the hint,
 * which every process forwards.
 *
 * @param runFolder the folder of the run whose history gets the description
 */
export function describeError(thrown: unknown, runFolder?: string): ErrorDescription {
  const known = thrown instanceof HarnessError ? thrown : refusedWrite(thrown);
  if (known !== undefined) return { code: known.code, message: messageOf(known), hint: known.hint };
  const stack = stacksOf(thrown)
    .map(({ label, text }) => label + shortLines(mask(text), MAX_STACK_LINE_LENGTH))
    .join('\n');
  const bug = { code: 'UNEXPECTED', message: mask(messageOf(thrown)) };
  if (runFolder === undefined) return { ...bug, hint: `${BUG} Include this stack:\n${stack}` };
  const command = `blackstart bundle ${shellQuote(runFolder)}`;
  return { ...bug, hint: `${BUG} Attach the archive that \`${command}\` writes.`, stack };
}

/** The last error in the output of a Blackstart process, with its hint and its stack. */
export function printedErrorIn(output: string): string | undefined {
  const start = `\n${output}`.lastIndexOf('\nblackstart: ');
  return start < 0 ? undefined : output.slice(start).trimEnd();
}

/** The stacks of an error and its causes. `inspect` would add their properties, such as a driver's login. */
function stacksOf(
  thrown: unknown,
  label = '',
  seen = new Set<Error>(),
): readonly { readonly label: string; readonly text: string }[] {
  if (!(thrown instanceof Error)) return [{ label, text: String(thrown) }];
  if (seen.has(thrown)) return [];
  seen.add(thrown);
  const causes = [
    ...(thrown instanceof AggregateError ? thrown.errors : []),
    ...(thrown instanceof SuppressedError ? [thrown.suppressed, thrown.error] : []),
    ...(thrown.cause === undefined ? [] : [thrown.cause]),
  ];
  return [
    { label, text: thrown.stack ?? String(thrown) },
    ...causes.flatMap((cause) => stacksOf(cause, 'Caused by: ', seen)),
  ];
}
