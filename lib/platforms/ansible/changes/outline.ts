/** What outline.py reports, by the name of each file that Ansible can parse. */
export type Outline = Readonly<Record<string, OutlinedFile>>;

interface OutlinedFile {
  readonly parts: readonly Part[];
  /** False if it may be the YAML of another program. */
  readonly isAnsible: boolean;
}

/** Its digests may be those of passwords, so no report gets them. */
export interface Part {
  readonly kind: 'play' | 'role' | 'task' | 'handler' | 'variable' | 'rest';
  readonly name: string;
  readonly line?: number;
  /** In a mark, this follows the name of the file. */
  readonly place: string;
  /** The digest of its value, or of what it does. A task includes the keywords of its blocks. */
  readonly meaning: string;
  /** The digest of `when`. */
  readonly condition?: string;
  /** The digests of the items of a literal loop. */
  readonly items?: readonly string[];
  /** The handlers that a task notifies, or a play's keywords such as `serial`. */
  readonly onChange?: readonly string[];
  /** The topics of a handler. */
  readonly listens?: readonly string[];
  /** The group, host or role for which a variable is defined. */
  readonly scope?: string;
  /** The base name of a file that it includes, without a condition or any other keyword. */
  readonly onlyIncludes?: string;
}
