/** What outline.py reports, by the name of each file. */
export type Outline = Readonly<Record<string, OutlinedFile>>;

interface OutlinedFile {
  /** Absent unless Ansible can parse it. */
  readonly parts?: readonly Part[];
  /** The file's branches, in case it is rendered as a template. A mark consists of the file's name and `shape`. */
  readonly template?: { readonly shape: string; readonly pieces: readonly Piece[] };
  /** False if it may be the YAML of another program. */
  readonly isAnsible: boolean;
}

/** Its digests may be those of passwords, so no report gets them. */
export interface Part {
  readonly kind: 'play' | 'role' | 'task' | 'handler' | 'variable' | 'rest';
  readonly name: string;
  readonly line?: number;
  /** Its position in the file. A mark consists of the file's name and this text. */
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
  /** Why no run can use it, if that is known in advance. */
  readonly unusable?: string;
  /** Whether a variable's value has no template. */
  readonly isLiteral?: boolean;
  readonly pieces?: readonly Piece[];
}

/** See `ChangedPiece`. A `fallback` is the argument of the filter `default`. */
export interface Piece {
  readonly kind: 'then' | 'else' | 'fallback' | 'key' | 'item' | 'fact';
  readonly name: string;
  /** Its position. In a mark, this text follows the place of its owner, unless `isInline` is set. */
  readonly place: string;
  /** Set for a branch in the text of a task or a variable. */
  readonly isInline?: true;
  /** The place of the branch around it. */
  readonly within?: string;
  /** The digest of its condition, or of its name. */
  readonly identity: string;
  readonly meaning: string;
  /** The variables that decide a branch, or the name of a key or a fact. */
  readonly names: readonly string[];
}
