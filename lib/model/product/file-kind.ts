import type { Caveat } from './caveat.ts';
import type { KnownNames } from './known-names.ts';
import type { ConfiguredListener } from './listener.ts';
import type { ConfigTexts, ParsedConfig, ParsedSetting } from './parsed-setting.ts';
import type { SyntaxChecker } from './syntax-checker.ts';
import type { ValueKind } from './value-kind.ts';

/**
 * The folder for included files. Each is stored below it at the path that it has in the user's
 * deployment.
 */
export const INCLUDED = 'included';

/**
 * A kind of configuration file: how to recognise it, how its product parses it, and which settings
 * are host-specific.
 */
export interface FileKind {
  /**
   * The program that reads it. Two programs of one product may have settings with the same name.
   */
  readonly program: string;
  /**
   * Settings whose first word is the path of a log or pid file, which no run needs to test. In a
   * name with `*`, that part is the path.
   */
  readonly harmless?: readonly string[];
  /** The product's own check of such files, which the gate runs before anything else. */
  readonly checker?: SyntaxChecker;
  /** Parses all files of this kind among the files of the product. */
  readonly read: (texts: ConfigTexts) => ParsedConfig;
  /** Like `read`, but includes overridden lines. Needed only if `read` omits them. */
  readonly readAll?: (texts: ConfigTexts) => ParsedConfig;
  /** Matches its path if it is in its product's folder. */
  readonly inFolder: RegExp;
  /** Matches its name if it is outside a product's folder. No other product may use such a name. */
  readonly alone: RegExp;
  /**
   * Maps a deployed path to its name here. The path may start above or below /etc:
   * `mysql/mariadb.conf.d/50-server.cnf`.
   */
  readonly deployed?: (path: string, all: readonly string[]) => string | undefined;
  /** The version of its product that a file at this path is for, if the path shows that. */
  readonly impliesVersion?: (path: string) => string | undefined;
  /** The folders below /etc in which such files are deployed. */
  readonly homes?: readonly string[];
  /**
   * Its name here, if the content shows that it is of this kind although it is named like another
   * file of the product.
   */
  readonly byText?: (name: string, text: string) => string | undefined;
  /**
   * The paths or patterns that a file includes, if the product reads each of them at that position.
   */
  readonly includes?: (text: string) => readonly string[];
  /** Matches content that only files of this kind have. */
  readonly signature: RegExp;
  /**
   * Returns a setting if it is host-specific (addresses, names, ports, paths), and otherwise
   * undefined. The harness sets those itself, so a file may have them only with the values of the
   * scenario's own files.
   */
  readonly owned: (setting: ParsedSetting) => HostSpecificSetting | undefined;
  /**
   * The program's listeners. Their addresses are host-specific, but a listener that other machines
   * cannot reach is a real problem.
   */
  readonly listeners?: (
    settings: readonly ParsedSetting[],
    texts: ConfigTexts,
  ) => readonly ConfiguredListener[];
  /** Risks of settings that runs have, but cannot show. A new one is not judged. */
  readonly risks?: Risks;
  /** The section in which the product's recorded defaults hold for every section, if there is one. */
  readonly defaultSection?: string;
  /** Whether translation gives sections other names, as it does for VRRP instances. */
  readonly renamesSections?: true;
  /** The client port, which the files of other programs may refer to. */
  readonly port?: (settings: readonly ParsedSetting[]) => string;
  /** Whether the program accepts the PROXY protocol header on that port. */
  readonly takesProxyHeader?: (settings: readonly ParsedSetting[]) => boolean;
  /** Describes a value for the user, if it is secret or means nothing by itself. */
  readonly inWords?: (setting: Pick<ParsedSetting, 'name' | 'value'>) => string | undefined;
  /**
   * Set if the product does not start with a line that it cannot parse, although it ignores unknown
   * names.
   */
  readonly failsOnBadLine?: true;
  /**
   * Set if this is the output of a command and not a file that the product opens. Its encoding then
   * does not matter.
   */
  readonly isPrinted?: true;
  /** What happens with an empty file, if the product does not work with one: `x does not start`. */
  readonly whenEmpty?: string;
  /** Matches last lines that keep the product from starting if they have no newline. */
  readonly failsWithoutFinalNewline?: RegExp;
  /**
   * Value types, and how the product treats invalid values. The first type that matches a setting
   * applies.
   */
  readonly values?: readonly ValueKind[];
  /** The known setting names. Other names are reported to the user. */
  readonly names?: KnownNames;
  /** Finds settings that have an unexpected effect, or keep the product from starting. */
  readonly caveats?: (
    settings: readonly ParsedSetting[],
    texts: ConfigTexts,
    beside: CaveatContext,
  ) => readonly Caveat[];
  /**
   * Like `caveats`, for conflicts with another program of the same product. It gets the files of
   * both.
   */
  readonly crossProgramCaveats?: (texts: ConfigTexts) => readonly Caveat[];
  /**
   * Set if the lines refer to each other and have meaning only together. If one line keeps the
   * product from starting, the effect of the others cannot be determined.
   */
  readonly isInterdependent?: true;
  /**
   * Set if each setting is a line or an option within a line. Host-specific settings are then
   * removed, or replaced with the values of the scenario's own files. Otherwise a file that has
   * them is rejected.
   */
  readonly settingsAreLines?: true;
  /**
   * Set if files with equal settings cannot differ in anything else, such as the order of rules.
   */
  readonly settingsAreComplete?: true;
  /**
   * For files that can: the meaning of their line order, in a normalised form. By default, it is
   * the order of the additive settings.
   */
  readonly inOrder?: (texts: ConfigTexts) => readonly string[];
  /** Matches a line that continues the value of the previous line, if the format has such lines. */
  readonly continues?: RegExp;
  /**
   * Translates a file that was written for one machine so that every machine of a run can use it.
   * `own` is the scenario's files for the product. `given` is the user's files, including this one.
   * `other` is the same file in the configuration that it is compared with: a script that both use,
   * and that the machines of a run lack, is not a difference.
   */
  readonly translate?: (
    text: string,
    own: ConfigTexts,
    given: ConfigTexts,
    other?: string,
  ) => TranslatedFile;
  /** The syntax with which it includes other files. */
  readonly inserts?: IncludeSyntax;
  /**
   * Whether a setting differs per machine in a deployment. Files that differ only in such settings
   * are one configuration. The default is the `owned` settings.
   */
  readonly ofMachine?: (setting: ParsedSetting) => boolean;
  /**
   * The consequence if the machines of a deployment have different values for a setting. Undefined
   * if unknown.
   */
  readonly whenNodesDiffer?: (setting: ParsedSetting) => string | undefined;
  /** Why no run can distinguish these values of a setting. */
  readonly untestable?: (
    name: string,
    values: readonly string[],
    section: string,
  ) => string | undefined;
  /** Matches the lines that translation added for the harness. */
  readonly ofHarness?: RegExp;
  /**
   * Set if the product merges several files. It reads those in subfolders after the file next to
   * these folders.
   */
  readonly joins?: true;
  /** Matches files that the product reads in alphabetical order, so that the last one wins. */
  readonly readInOrder?: RegExp;
  /**
   * The position of a file in the read order that include directives define. Higher numbers are
   * read later.
   */
  readonly readOrderOf?: (name: string, texts: ConfigTexts) => number;
  /**
   * Whether a file is the complete configuration of a machine. If so, it replaces the scenario's
   * own files of this kind instead of being layered on them.
   */
  readonly isWhole?: (name: string, text: string) => boolean;
  /** Lines that such a file needs to work in a run, each with its purpose. */
  readonly required?: readonly RequiredLine[];
}

/**
 * Maps the description of each risk to whether it is present, or to a value that must not change.
 */
export type Risks = (
  settings: readonly ParsedSetting[],
) => Readonly<Record<string, string | boolean>>;

/** What a file can be checked against. */
export interface CaveatContext {
  /** The same files before the change. */
  readonly before?: ConfigTexts;
  /** The version of the file on each of several machines. */
  readonly machines?: readonly string[];
  /**
   * Ports of other programs that do not accept the PROXY protocol header, if their complete files
   * were given.
   */
  readonly plainPorts?: () => readonly string[];
}

export interface IncludeSyntax {
  /** The folder in which the file is deployed. Relative includes start from it: `/etc/nginx`. */
  readonly home: string;
  /** Finds the include directives in a text. */
  readonly find: (text: string) => readonly IncludeDirective[];
}

/** An include directive: a range of the text that is replaced with files. */
export interface IncludeDirective {
  readonly from: number;
  readonly to: number;
  /** May contain the wildcards * and ?. */
  readonly path: string;
}

/** A file that was written for one machine, translated for all machines of a run. */
export interface TranslatedFile {
  readonly text: string;
  readonly changed: readonly ChangedLine[];
  /**
   * Things that the file needs and the machines of a run lack, such as a script. The file would
   * mean something else without them.
   */
  readonly missing: readonly { readonly line: number; readonly what: string }[];
}

export interface ChangedLine extends HostSpecificSetting {
  /** The line number in the original file, from 1. */
  readonly line: number;
  /** Undefined if the line is removed. */
  readonly becomes?: string;
}

export interface HostSpecificSetting {
  readonly key: string;
  readonly value: string;
  /** Set if it is a real tuning decision, but one for larger machines than those of a run. */
  readonly isLimit?: true;
}

export interface RequiredLine {
  readonly line: RegExp;
  /** The line as the user should write it. */
  readonly text: string;
  readonly why: string;
}

/** Marks settings as host-specific by name. Each name is the source of a regular expression. */
export function hostSpecificNames(...names: readonly string[]): FileKind['owned'] {
  const any = new RegExp(`^(?:${names.join('|')})$`);
  return ({ name, value }) => (any.test(name) ? { key: name, value } : undefined);
}
