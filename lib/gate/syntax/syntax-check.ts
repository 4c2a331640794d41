import { shortLine } from '../../core/short-line.ts';

/** What a product's own checker says of the candidate's files. */
export interface SyntaxCheck {
  /** `haproxy -c`. */
  readonly checker: string;
  /** The folder of the copy that was checked, if the user gave those of several machines. */
  readonly machine?: string;
  /** `refused` means an error that the baseline does not have. */
  readonly status: 'valid' | 'refused' | 'not fully checked' | 'not checked';
  /** Why it was not checked, or not fully. */
  readonly reason?: string;
  /** The product's own words, without secrets. */
  readonly errors: readonly string[];
  /** Set if the change itself needs what the image lacks. */
  readonly isNew?: true;
}

const MOST_ERRORS = 10;
const LONGEST_ERROR = 400;

/** One line for a check that has no errors, and one for each error of the others. */
export const syntaxLines = (checks: readonly SyntaxCheck[] = []): readonly string[] =>
  checks.flatMap(({ checker, machine, status, reason, errors }) => {
    const where = machine === undefined ? '' : ` for ${machine}`;
    const head = `syntax ${status} (${checker}${where})${reason === undefined ? '' : `: ${reason}`}`;
    const more = errors.length - MOST_ERRORS;
    const shown = errors.slice(0, MOST_ERRORS).map((error) => shortLine(error, LONGEST_ERROR));
    if (shown.length === 0) return [head];
    return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].map((one) => `${head}: ${one}`);
  });
