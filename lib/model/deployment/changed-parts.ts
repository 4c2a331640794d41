import type { Difference } from '../../core/user-files/difference.ts';
import type { Use } from '../../history/usage.ts';

/** The changed files of a platform whose runs report their `Usage`. */
export interface ChangedParts {
  /** The baseline and the candidate, named as in a `Usage`. */
  readonly versions: Readonly<Record<'baseline' | 'candidate', string>>;
  readonly files: readonly ChangedFile[];
}

/**
 * The names that one place has in the marks of a `Usage`. A file may have several, because of
 * links.
 */
export type Place = readonly string[];

/**
 * A change, with its place in both versions. An addition has no place before, and a removal has
 * none after.
 */
interface Changed {
  /** How the gate lists it if no run has used it. */
  readonly difference: Difference;
  readonly before: Place;
  readonly after: Place;
  readonly pieces?: readonly ChangedPiece[];
}

/**
 * A branch of a template, a key of a dictionary, a plain item of a list, or a fact of `set_fact`.
 * It may be unused, although the file or variable that contains it is used.
 */
export interface ChangedPiece extends Pick<Changed, 'before' | 'after'> {
  readonly kind: 'branch' | 'value' | 'item';
  /** Its name for a sentence, such as `its key tls.port`. */
  readonly name: string;
  /** The branch around it. */
  readonly within: Place;
  readonly only?: 'condition';
  /**
   * Set if only these variables decide the branch, and each has one value on every host. For those that
   * the change drops, the baseline's marks must confirm that.
   */
  readonly options?: {
    readonly names: readonly string[];
    readonly inBaseline: readonly (readonly [Use, Place])[];
  };
}

export interface ChangedFile extends Changed {
  /** Absent if it has neither tasks nor variables. */
  readonly parts?: readonly ChangedPart[];
  /** Set if it may be another program's file. Its parts then count only if a playbook parses it. */
  readonly mayBeData?: true;
  /** Set for a template or a role's file. Another program that reads it may only have copied it. */
  readonly needsTask?: true;
  /**
   * A place that is marked `rendered` if the running Ansible has found the branches that the
   * `pieces` refer to.
   */
  readonly shape?: Place;
}

export interface ChangedPart extends Changed {
  /**
   * A task must run, a variable must be evaluated, and the rest of the file only has to be read.
   */
  readonly kind: 'task' | 'variable' | 'rest';
  /** Set if no run can use it. Its `difference` has the reason. */
  readonly isUnusable?: true;
  /** For a variable: the place of its name, whichever definition is in effect. */
  readonly name?: Place;
  /**
   * Set if only the task's condition or position has changed. If it runs, it does the same as
   * before.
   */
  readonly only?: 'condition' | 'position';
  /** The tasks that were before it, and are now after it. */
  readonly overtaken?: readonly Place[];
  /** The new items of its loop. */
  readonly items?: readonly Place[];
  /**
   * Set if it now reacts differently when a task reports a change, for example through `notify` or
   * `serial`.
   */
  readonly needsChange?: true;
}
