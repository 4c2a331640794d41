/** The contents of a product's configuration files, by path within its folder. */
export type ConfigTexts = ReadonlyMap<string, string>;

/** A position in a product's configuration files. */
export interface SourceLocation {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/** One setting, parsed by the product's own grammar. */
export interface ParsedSetting extends SourceLocation {
  /** The enclosing group, section or block. Empty if there is none. */
  readonly section: string;
  /** The name as written in the file: `loose-innodb-buffer-pool-size`. */
  readonly written: string;
  /** The canonical name. */
  readonly name: string;
  /** The normalised value, without quotes. */
  readonly value: string;
  /** Set if it adds to earlier settings of the same name instead of replacing them. */
  readonly adds?: true;
}

/** A line that the product could not parse either, or that refers to a file that was not given. */
export interface ParseProblem extends SourceLocation {
  /** It never quotes the line, which may contain a secret. */
  readonly why: string;
}

/** The parsed settings, in the order in which the product reads them. */
export interface ParsedConfig {
  readonly settings: readonly ParsedSetting[];
  readonly notUnderstood: readonly ParseProblem[];
}
