import type { Caveat } from './caveat.ts';
import type { Door } from './door.ts';
import type { FoundSetting, Reading, Texts } from './found-setting.ts';
import type { KnownNames } from './known-names.ts';
import type { SyntaxChecker } from './syntax-checker.ts';
import type { ValueKind } from './value-kind.ts';

/** The folder of files that others include, each below it by the path that it has on a site's machines. */
export const INCLUDED = 'included';

/** A kind of configuration file: how one knows it, how its product reads it, and what in it is not the operator's. */
export interface FileKind {
  /** Who reads it: two programs of one product may have settings of one name. */
  readonly program: string;
  /** Settings whose first word, the place of a log or pid file, can't affect service. In a name with `*`, that part is the place. */
  readonly harmless?: readonly string[];
  /** The product's own check of such files, which the gate runs before anything else. */
  readonly checker?: SyntaxChecker;
  /** What all files of this kind say together, of those of its product. */
  readonly read: (texts: Texts) => Reading;
  /** The same with the lines that others override, if `read` leaves those out. */
  readonly readAll?: (texts: Texts) => Reading;
  /** Its path within its product's folder, where it lies in one. */
  readonly inFolder: RegExp;
  /** Its name where it lies in no product's folder: nobody else's file is called so. */
  readonly alone: RegExp;
  /** Its name here, of a path where machines have it: `mysql/mariadb.conf.d/50-server.cnf`, below /etc or within it. */
  readonly deployed?: (path: string, all: readonly string[]) => string | undefined;
  /** The folders below /etc in which machines have such files. */
  readonly homes?: readonly string[];
  /** Its name here, where its text tells that it is of this kind, and it is called like another one of its product. */
  readonly byText?: (name: string, text: string) => string | undefined;
  /** The paths that a text includes, which may be patterns, where its product reads each in its place. */
  readonly includes?: (text: string) => readonly string[];
  /** What stands in files of this kind, and in those of no other. */
  readonly telltale: RegExp;
  /**
   * What a setting says of the harness's: addresses, names, ports, places. A file may say it as the
   * scenario's own files do, and not otherwise. Undefined of all that is the operator's.
   */
  readonly owned: (setting: FoundSetting) => Owned | undefined;
  /** Where its program waits for others: an address is a site's, but a door that is closed to them is not. */
  readonly doors?: (settings: readonly FoundSetting[], texts: Texts) => readonly Door[];
  /** Risks of settings that runs have, but cannot show. A new one is not judged. */
  readonly risks?: Risks;
  /** The section in which the product's recorded defaults hold for every section, if there is one. */
  readonly defaultSection?: string;
  /** Whether translation gives sections other names, as it does for VRRP instances. */
  readonly renamesSections?: true;
  /** The port of its clients, which files of other programs may name. */
  readonly port?: (settings: readonly FoundSetting[]) => string;
  /** Whether its program takes the header of the PROXY protocol at that port. */
  readonly takesProxyHeader?: (settings: readonly FoundSetting[]) => boolean;
  /** What a value means, for people, where it may not be shown, or says nothing by itself. */
  readonly inWords?: (setting: Pick<FoundSetting, 'name' | 'value'>) => string | undefined;
  /** Whether its product does not start with a line that it can't read, though it passes over names that it does not know. */
  readonly endsAtBadLine?: true;
  /** Whether it is what a command printed, and no file that its product opens: how it was saved says nothing. */
  readonly isPrinted?: true;
  /** What its product does with a file that says nothing, where it does no work then: `x does not start`. */
  readonly whenEmpty?: string;
  /** Last lines with which its product does not start where they have no line end. */
  readonly endsAtUnended?: RegExp;
  /** Kinds of values, and what its product does with others: the first one that a setting is of counts. */
  readonly values?: readonly ValueKind[];
  /** The names of its settings, as far as they are known: others are told to who wrote them. */
  readonly names?: KnownNames;
  /** Settings with which its product does something else than one would think, or does not start. */
  readonly caveats?: (
    settings: readonly FoundSetting[],
    texts: Texts,
    beside: Beside,
  ) => readonly Caveat[];
  /** The same of what another program of its product is told beside it: all files of both. */
  readonly caveatsBeside?: (texts: Texts) => readonly Caveat[];
  /**
   * Whether its lines mean something only together, as they name each other: of what is beside one with which its product
   * does not start, nobody can tell what it does.
   */
  readonly isOneWhole?: true;
  /**
   * Whether a setting is a line, or an option within one: then what is not the operator's is taken out of a file, or
   * changed into what the scenario's own files say. Else a file that says it is refused.
   */
  readonly settingsAreLines?: true;
  /** Whether files whose settings are the same can't differ in anything else, such as the order of rules. */
  readonly settingsAreAll?: true;
  /**
   * Where they can: what files say by the order of their lines, in one spelling. Of a kind that does not say so it is
   * the order of what adds to what was said before.
   */
  readonly inOrder?: (texts: Texts) => readonly string[];
  /** What a line looks like that goes on with the value above it, where there are such. */
  readonly continues?: RegExp;
  /**
   * Makes a file that was written for one machine into one that every machine of a run can have. `own` are the
   * scenario's files of that product, `given` those that were given with it, itself included; `other` is the same file
   * of the configuration that it is compared with: what both run, and no machine of a run has, says nothing of the
   * difference.
   */
  readonly translate?: (text: string, own: Texts, given: Texts, other?: string) => ForAll;
  /** How it names other files that its product reads at that place. */
  readonly inserts?: Inserts;
  /**
   * What each machine of a site has of its own: files of several machines that differ in nothing else are one
   * configuration. Of a kind that does not say so it is what is `owned`.
   */
  readonly ofMachine?: (setting: FoundSetting) => boolean;
  /** What it costs where machines of a site say it otherwise than others; undefined where that is not known. */
  readonly whenApart?: (setting: FoundSetting) => string | undefined;
  /** Why no run could tell one of these values of a setting from the other. */
  readonly beyondRuns?: (
    name: string,
    values: readonly string[],
    section: string,
  ) => string | undefined;
  /** What a translated text has for the harness alone: no line of its author's. */
  readonly ofHarness?: RegExp;
  /** Whether its product reads several files as one, those of folders after the one that lies beside these. */
  readonly joins?: true;
  /** Of files by such names its product reads all, in the order of their names: the last one says what counts. */
  readonly readInOrder?: RegExp;
  /** When a file is read where others say so by what they include: those of a higher number later. */
  readonly turnOf?: (name: string, texts: Texts) => number;
  /**
   * Whether a file says all that a machine is told: the scenario's own of this kind, on top of which others come, then
   * say nothing.
   */
  readonly isWhole?: (name: string, text: string) => boolean;
  /** Lines without which a file of this name can't work in a run, with what they are for. */
  readonly required?: readonly Required[];
}

/** By the description of a risk: whether it is there, or a value that must not change. */
export type Risks = (
  settings: readonly FoundSetting[],
) => Readonly<Record<string, string | boolean>>;

/** What a file can be held against. */
export interface Beside {
  /** The same files as they were until now. */
  readonly before?: Texts;
  /** The file as each of several machines has it. */
  readonly machines?: readonly string[];
  /** Ports of other programs whose whole files were given, and that take no header of the PROXY protocol. */
  readonly plainPorts?: () => readonly string[];
}

export interface Inserts {
  /** The folder in which machines have the file, from which on others are found: `/etc/nginx`. */
  readonly home: string;
  /** Where a text includes others. */
  readonly find: (text: string) => readonly Insert[];
}

/** Words of a text in whose place files are read. */
export interface Insert {
  readonly from: number;
  readonly to: number;
  /** It may have * and ? in it. */
  readonly path: string;
}

/** A file of one machine, as all machines can have it. */
export interface ForAll {
  readonly text: string;
  readonly changed: readonly ChangedLine[];
  /** What no machine of a run has, such as a script: without it the file would say something else. */
  readonly missing: readonly { readonly line: number; readonly what: string }[];
}

export interface ChangedLine extends Owned {
  /** In the file as it was given, from 1. */
  readonly line: number;
  /** Undefined where it is left out. */
  readonly becomes?: string;
}

export interface Owned {
  readonly key: string;
  readonly value: string;
  /** Whether it is a decision of the operator's all the same, for machines larger than those of a run. */
  readonly isLimit?: true;
}

export interface Required {
  readonly line: RegExp;
  /** As one writes it. */
  readonly text: string;
  readonly why: string;
}

/** Settings of these names are the harness's; each is the text of a regular expression. */
export function ownedNames(...names: readonly string[]): FileKind['owned'] {
  const any = new RegExp(`^(?:${names.join('|')})$`);
  return ({ name, value }) => (any.test(name) ? { key: name, value } : undefined);
}
