import type { Difference } from '../user-files/difference.ts';

/** The changed files of a platform whose runs report their `Usage`. */
export interface ChangedParts {
  /** As in a `Usage`. */
  readonly versions: Readonly<Record<'baseline' | 'candidate', string>>;
  readonly files: readonly ChangedFile[];
}

/** The names of one place in the marks of a `Usage`. Links may give a file several. */
export type Place = readonly string[];

/** What was added has no place before, and what was removed has none after. */
interface Changed {
  /** How it is listed if no run has used it. */
  readonly difference: Difference;
  readonly before: Place;
  readonly after: Place;
}

export interface ChangedFile extends Changed {
  /** Absent if it has neither tasks nor variables. */
  readonly parts?: readonly ChangedPart[];
  /** Set if it may be another program's file. Its parts then count only if a playbook parses it. */
  readonly mayBeData?: true;
}

export interface ChangedPart extends Changed {
  /** What runs, what is evaluated, or what only has to be read. */
  readonly kind: 'task' | 'variable' | 'rest';
  /** Of a variable: the place of its name, whichever definition is in effect. */
  readonly name?: Place;
  /** Set if the task does the same as before, if it runs. */
  readonly only?: 'condition' | 'position';
  /** The tasks that were before it, and are now after it. */
  readonly overtaken?: readonly Place[];
  /** The new items of its loop. */
  readonly items?: readonly Place[];
  /** Set if it now reacts otherwise to a change, as by `notify` or `serial`. */
  readonly needsChange?: true;
}
