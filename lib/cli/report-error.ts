import { CommanderError } from 'commander';
import { UsageError } from '../core/errors/errors.ts';
import { withPagePaths } from '../core/pages.ts';
import { describeError } from '../core/text/describe-error.ts';
import { withoutSecrets } from '../core/text/secrets.ts';
import { shortLines } from '../core/text/short-line.ts';
import { exitCodes } from '../judge/verdict/verdict.ts';

const USAGE = 64;
/** The maximum length of a message line. Any path fits, but the content of a file may be cut. */
const MAX_LINE_LENGTH = 5_000;

/** Prints an error with the next step, as text or as one JSON value. Returns the exit code. */
export function reportError(error: unknown, json: boolean): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : USAGE;
  const described = describeError(error);
  const { code } = described;
  const hint = withPagePaths(described.hint);
  const message = withoutSecrets(described.message).text;
  if (json) console.log(JSON.stringify({ error: { code, message, hint } }, null, 2));
  else console.error(`blackstart: ${shortLines(message, MAX_LINE_LENGTH)}\n  next: ${hint}`);
  return error instanceof UsageError ? USAGE : exitCodes.error;
}
