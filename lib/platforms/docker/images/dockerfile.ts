import { createRequire } from 'node:module';
import type { Argument, Dockerfile, Flag, Instruction } from 'dockerfile-ast';

/** What a Dockerfile takes from outside. */
export interface DockerfileInputs {
  readonly text: string;
  /** The arguments that it declares, with their values. */
  readonly args: Variables;
  /** The images that it starts from or copies from. Its own stages are not among them. */
  readonly images: readonly string[];
  /** What its last stage starts from, as written. */
  readonly lastBase: string;
  /** The paths and patterns that it reads from its context. They may have variables. */
  readonly sources: readonly string[];
  /** Whether it has an `ONBUILD` instruction. */
  readonly hasTriggers: boolean;
  /** Its text with other names for some of those images. */
  withImages(rename: (image: string) => string | undefined): string;
}

type Variables = ReadonlyMap<string, string>;
type Range = ReturnType<Argument['getRange']>;

/** A word of an instruction that names an image. */
interface ImageUse {
  readonly image: string;
  readonly range: Range;
  readonly wordWith: (image: string) => string;
}

/** Finds the inputs of a Dockerfile. No builder reports them without building it. */
export function inputsOfDockerfile(text: string, given: Variables = new Map()): DockerfileInputs {
  // With white space at the end of a line, the parser misreads the directives after it.
  const trimmed = text.replaceAll(/[ \t]*\r?\n/g, '\n');
  const file = parser().DockerfileParser.parse(withPlainHeredocs(trimmed));
  const args = new Map<string, string>();
  for (const arg of file.getARGs().flatMap((one) => one.getProperties())) {
    const name = arg.getName();
    if (!args.has(name)) args.set(name, given.get(name) ?? expanded(arg.getValue() ?? '', args));
  }
  const uses = imageUsesIn(file, args);
  return {
    text,
    args,
    images: [...new Set(uses.map(({ image }) => image))],
    lastBase: file.getFROMs().at(-1)?.getImage() ?? '',
    sources: file.getInstructions().flatMap(sourcesOf),
    hasTriggers: file.getOnbuildTriggers().length > 0,
    withImages: (rename) =>
      uses.reduceRight((changed, { image, range, wordWith }) => {
        const other = rename(image);
        return other === undefined ? changed : replaced(changed, range, wordWith(other));
      }, text),
  };
}

/** Loaded on demand, because most commands read no Dockerfile. */
const parser = (): typeof import('dockerfile-ast') =>
  createRequire(import.meta.url)('dockerfile-ast');

/** The start of a heredoc, or a quoted string, in which none starts. */
const HEREDOC_OR_STRING = /(<<-?)([ \t]*)(["']?)([^\s"'<]+)\3|"(?:\\.|[^"\\\n])*"|'[^'\n]*'/g;

/**
 * The parser does not know `<< EOF`. It also takes any word that starts with `<<` for a heredoc, even
 * in quotes, and would then miss the instructions after it. All other words keep their positions.
 */
function withPlainHeredocs(text: string): string {
  const lines = new Set(text.split('\n').map((line) => line.trim()));
  return text.replaceAll(
    HEREDOC_OR_STRING,
    (whole, start?: string, space?: string, quote?: string, name?: string) =>
      name !== undefined && lines.has(name)
        ? `${start}${quote}${name}${quote}${space}`
        : whole.replaceAll('<<', '__'),
  );
}

/** Replaces `$NAME`, `${NAME}`, `${NAME:-usual}` and `${NAME:+other}`, and removes quotes. */
const expanded = (text: string, variables: Variables): string =>
  text
    .replaceAll(/["']/g, '')
    .replaceAll(
      /\$(?:(\w+)|\{(\w+)(?::?([-+?])([^}]*))?\})/g,
      (_, plain?: string, braced?: string, sign?: string, other?: string) => {
        const value = variables.get(plain ?? braced ?? '') ?? '';
        if (sign === '+') return value && (other ?? '');
        return sign === '-' ? value || (other ?? '') : value;
      },
    );

/** `FROM` can name only an earlier stage. A flag can name any stage, also by its number. */
function imageUsesIn(file: Dockerfile, args: Variables): readonly ImageUse[] {
  const froms = file.getFROMs();
  const isStage = (image: string, among: typeof froms): boolean =>
    image === 'scratch' ||
    among.some((from) => from.getBuildStage()?.toLowerCase() === image.toLowerCase());
  return file.getInstructions().flatMap((instruction): readonly ImageUse[] => {
    if (instruction instanceof parser().From) {
      const [word] = instruction.getArguments();
      const image = expanded(word?.getValue() ?? '', args);
      if (word === undefined || isStage(image, froms.slice(0, froms.indexOf(instruction))))
        return [];
      return [{ image, range: word.getRange(), wordWith: (other) => other }];
    }
    return flagsOf(instruction).flatMap((flag) => {
      const written = originOf(flag);
      const image = expanded(written, args);
      if (/^\d*$/.test(image) || isStage(image, froms)) return [];
      const wordWith = (other: string): string =>
        `--${flag.getName()}=${flag.getValue()}`.replace(`from=${written}`, `from=${other}`);
      return [{ image, range: flag.getRange(), wordWith }];
    });
  });
}

const flagsOf = (instruction: Instruction): readonly Flag[] =>
  instruction instanceof parser().ModifiableInstruction ? instruction.getFlags() : [];

const optionOf = (flag: Flag, name: string): string | undefined =>
  flag.getOption(name)?.getValue() ?? undefined;

/** The value of `--from=`, or of `--mount=...,from=`. Empty for other flags. */
const originOf = (flag: Flag): string =>
  (flag.getName() === 'from' ? flag.getValue() : optionOf(flag, 'from')) ?? '';

/** An escaped line break, with the comments and empty lines after it. */
const CONTINUATION = /[\\`]\n(?:[ \t]*(?:#.*)?\n)*/g;

function sourcesOf(instruction: Instruction): readonly string[] {
  const keyword = instruction.getKeyword();
  const flags = flagsOf(instruction);
  if (keyword === 'RUN') {
    return flags
      .filter((flag) => flag.getName() === 'mount' && originOf(flag) === '')
      .filter((flag) => (optionOf(flag, 'type') ?? 'bind') === 'bind')
      .map((flag) => optionOf(flag, 'source') ?? optionOf(flag, 'src') ?? '.')
      .map(plainOrAll);
  }
  if (!['COPY', 'ADD'].includes(keyword) || flags.some((flag) => originOf(flag) !== '')) return [];
  // The parser's arguments include the text of heredocs, and its JSON strings lose their spaces.
  const [line = ''] = (instruction.getRawArgumentsContent() ?? '')
    .replaceAll(CONTINUATION, '')
    .split('\n');
  const paths = /^\[\s*"/.test(line)
    ? [...line.matchAll(/"([^"]*)"/g)].map(([, path = '']) => path)
    : line.trim().split(/\s+/);
  return paths
    .slice(0, -1)
    .filter((path) => !/^<<|:\/\//.test(path))
    .map(plainOrAll);
}

/** A path with quotes or escapes counts as the whole context. */
const plainOrAll = (path: string): string => (/["'`\\]/.test(path) ? '.' : path);

function replaced(text: string, { start, end }: Range, word: string): string {
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const offsetOf = ({ line, character }: Range['start']): number =>
    lines.slice(0, line).join('').length + character;
  return `${text.slice(0, offsetOf(start))}${word}${text.slice(offsetOf(end))}`;
}
