import { AsyncLocalStorage } from 'node:async_hooks';
import { UsageError } from './errors.ts';

const collected = new AsyncLocalStorage<UsageError[]>();

/**
 * Runs `read` to its end, then throws all problems that were passed to `complain` as one error. The
 * user can then fix all files at once.
 */
export function collectProblems<T>(read: () => T): T {
  if (collected.getStore() !== undefined) return read();
  const problems: UsageError[] = [];
  try {
    const result = collected.run(problems, read);
    if (problems.length === 0) return result;
  } catch (error) {
    // After a reported problem, this error is probably only its consequence.
    if (problems.length === 0) throw error;
  }
  throw joined(problems);
}

/**
 * Collects a problem with a file until all files are read. Outside such a collection, throws it.
 */
export function reportProblem(problem: UsageError): void {
  const problems = collected.getStore();
  if (problems === undefined) throw problem;
  problems.push(problem);
}

/** A possibly partial result, and the problems found while reading it. */
export interface ReadToEnd<T> {
  /** Absent if reading ended with an error. */
  readonly value?: T;
  readonly problem?: UsageError;
}

/**
 * Returns the result together with its problems, so that the readable part can be checked further.
 */
export function readToEnd<T>(read: () => T): ReadToEnd<T> {
  const problems: UsageError[] = [];
  try {
    const value = collected.run(problems, read);
    return problems.length === 0 ? { value } : { value, problem: joined(problems) };
  } catch (error) {
    if (problems.length > 0) return { problem: joined(problems) };
    if (error instanceof UsageError) return { problem: error };
    throw error;
  }
}

/** A result, or the problems found while reading it. */
export type ValueOrProblem<T> = { readonly value: T } | { readonly problem: UsageError };

/** Reads one of several independent inputs. `problemsOf` combines their problems into one error. */
export function tryCollecting<T>(read: () => T): ValueOrProblem<T> {
  try {
    return { value: collectProblems(read) };
  } catch (problem) {
    if (problem instanceof UsageError) return { problem };
    throw problem;
  }
}

/**
 * Combines the problems of several results into one error. At least one of them must have a
 * problem.
 */
export const problemsOf = (all: readonly ValueOrProblem<unknown>[]): UsageError =>
  joined(all.flatMap((one) => ('problem' in one ? [one.problem] : [])));

/** Returns all results, or throws all their problems as one error. */
export function allOrProblems<T>(reads: readonly (() => T)[]): readonly T[] {
  const all = reads.map((read) => tryCollecting(read));
  const values = all.flatMap((one) => ('value' in one ? [one.value] : []));
  if (values.length < all.length) throw problemsOf(all);
  return values;
}

/** A file name may contain control characters, which a terminal would interpret. */
const CONTROLS = /[\p{Cc}--\n]/gv;

function joined(problems: readonly UsageError[]): UsageError {
  const [first] = problems;
  const messages = [...new Set(problems.map(({ message }) => message.replaceAll(CONTROLS, '?')))];
  // An error that is already combined has several hints.
  const hints = [...new Set(problems.flatMap(({ hint }) => hint.split('\n')))];
  return new UsageError(messages.join('\n'), { hint: hints.join('\n'), cause: first?.cause });
}
