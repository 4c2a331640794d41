import { type Line, missingPassword, portLines } from './line.ts';
import type { Reference } from './options.ts';

/** How `init` guesses a system from the files of a project. */
export interface Hints {
  /** Match the commands of the product's clients and of its servers, which often share an image. */
  readonly commands?: { readonly client: RegExp; readonly server: RegExp };
  /** The option of a server that has its password. */
  readonly passwordOption?: string;
  /** The words with which the product's variables begin, besides the name of the protocol. */
  readonly variablePrefixes?: readonly string[];
  /** The usual ports of proxies that are made for this protocol. */
  readonly proxyPorts?: readonly number[];
  /** Matches the configuration of a server that is only a proxy. */
  readonly proxyText?: RegExp;
  /** Matches the command of a router that runs the image of a node. */
  readonly proxyCommand?: RegExp;
  /** What the definition or the files of a node must contain, if a later protocol has the same product. */
  readonly requiredText?: RegExp;
  guess(files: SystemFiles): Guess;
}

export interface Guess {
  /** The settings of the system, after `protocol` and `nodes`. */
  readonly lines: readonly Line[];
  /** Whether one node carries all writes, such as the leader of a queue, and Blackstart can see which. */
  readonly hasLeader?: boolean;
  /** Whether it has several primaries, each for a part of the data. */
  readonly hasShards?: boolean;
}

/** The services that seem to be one system, in their project. */
export interface SystemFiles {
  readonly nodes: readonly ServiceFiles[];
  readonly monitors: readonly ServiceFiles[];
  readonly all: readonly ServiceFiles[];
  /** The `through` line, if the project has a proxy for nodes with this port. */
  through(port: number): readonly Line[];
  tlsLine(): Line;
}

/** What the files of a project say about one service. */
export interface ServiceFiles {
  readonly name: string;
  /** Its entry point and command. */
  readonly command: string;
  /** Its whole definition, as JSON. */
  readonly definition: string;
  /** Its configuration files. */
  readonly texts: readonly string[];
  readonly environment: Readonly<Record<string, unknown>>;
  readonly ports: readonly number[];
  /** A reference to the first of these variables that it has. */
  variable(names: RegExp): Reference | undefined;
  /** The value of an option in its command or its files. */
  option(name: string): string | undefined;
}

export const mentions = (services: readonly ServiceFiles[], pattern: RegExp): boolean =>
  services.some(({ definition, texts }) =>
    [definition, ...texts].some((text) => pattern.test(text)),
  );

/** The port that the nodes' command or files set, and the line for it unless it is the usual one. */
export function portInFiles(
  nodes: readonly ServiceFiles[],
  usual: number,
  { key = 'port', flag = /--port[= ](\d+)/, isMonitor = false } = {},
): { readonly port: number; readonly lines: readonly Line[] } {
  const servers = nodes.map(({ name: service, command, texts }) => {
    // Services of any product may mount the folder that has a Sentinel's file.
    const own = texts.filter((text) => /sentinel monitor/.test(text) === isMonitor);
    const found =
      flag.exec(` ${command}`) ?? own.map((text) => PORT_SETTING.exec(text)).find(Boolean);
    return { service, port: Number(found?.[1]) || usual };
  });
  return { port: servers[0]?.port ?? usual, lines: portLines(key, servers, usual) };
}

const PORT_SETTING = /^(?:port|listeners\.tcp\.default)[ \t=]+(\d+)\s*$/m;

export const variableOf = (nodes: readonly ServiceFiles[], names: RegExp): Reference | undefined =>
  nodes.map((one) => one.variable(names)).find(Boolean);

/** A reference to an option. If its value is a variable that a shell expands, to that variable. */
export function optionIn(nodes: readonly ServiceFiles[], option: string): Reference | undefined {
  const value = nodes.map((one) => one.option(option)).find(Boolean);
  if (value === undefined) return undefined;
  const [, variable] = /^\$\{?(\w+)\}?$/.exec(value) ?? [];
  if (variable === undefined) return value.startsWith('$') ? undefined : { option };
  return variableOf(nodes, new RegExp(`^${variable}$`));
}

/** The files cannot show that a server has no password, so a missing one is marked. */
export const credentialLines = (
  values: Readonly<Record<string, Reference | undefined>>,
): readonly Line[] =>
  Object.entries(values).flatMap(([key, value]) =>
    value !== undefined
      ? { key, value }
      : /password/i.test(key)
        ? missingPassword(key, IF_ANY)
        : [],
  );

const IF_ANY = 'refer to the password, if there is one';
export const NO_PASSWORD = missingPassword('password', IF_ANY);
