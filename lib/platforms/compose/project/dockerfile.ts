/** What a Dockerfile takes from outside. */
export interface DockerfileInputs {
  readonly text: string;
  /** The images that it starts from or copies from. Its own stages are not among them. */
  readonly images: readonly string[];
  /** The paths and patterns that it reads from its context. They may have variables. */
  readonly sources: readonly string[];
  /** Its text with other names for some of those images. */
  withImages(rename: (image: string) => string | undefined): string;
}

type Variables = ReadonlyMap<string, string>;

/** One instruction with its continuation lines. */
const INSTRUCTION =
  /^[ \t]*(ARG|FROM|COPY|ADD|RUN)[ \t](?:.*\\[ \t]*\r?\n(?:[ \t]*#.*\r?\n)*)*.*/gim;

/** The image of `FROM`, and that of `--from=` or of `--mount=...,from=`. Each follows the first group. */
const IN_FROM = /^(\s*FROM(?:[\s\\]+--\S+)*[\s\\]+)([^\s\\]+)/gi;
const IN_OPTION = /(--from=|--mount=(?:\S*,)?from=)([^\s,\\]+)/g;

/** Finds the inputs of a Dockerfile. No builder reports them without building it. */
export function inputsOfDockerfile(text: string, args: Variables): DockerfileInputs {
  const instructions = [...text.matchAll(INSTRUCTION)].map(([whole, word = '']) => ({
    whole,
    word: word.toUpperCase(),
    words: whole
      .replaceAll(/^[ \t]*#.*|\\[ \t]*\r?\n/gm, ' ')
      .trim()
      .split(/\s+/)
      .slice(1),
  }));
  const variables = new Map<string, string>();
  for (const entry of instructions.flatMap(({ word, words }) => (word === 'ARG' ? words : []))) {
    const [name = '', ...usual] = entry.split('=');
    if (!variables.has(name))
      variables.set(name, args.get(name) ?? expanded(usual.join('='), variables));
  }
  const stages = instructions.flatMap(({ word, words }) =>
    word === 'FROM' && words.at(-2)?.toUpperCase() === 'AS' ? words.slice(-1) : [],
  );
  const withImages: DockerfileInputs['withImages'] = (rename) => {
    const earlier = new Set(['scratch']);
    return text.replace(INSTRUCTION, (whole, word: string) => {
      const isFrom = word.toUpperCase() === 'FROM';
      const changed = whole.replace(
        isFrom ? IN_FROM : IN_OPTION,
        (_, start: string, written: string) => {
          const image = expanded(written, variables);
          const isStage = isFrom
            ? earlier.has(image.toLowerCase())
            : /^\d+$/.test(image) ||
              stages.some((one) => one.toLowerCase() === image.toLowerCase());
          return `${start}${(isStage ? undefined : rename(image)) ?? written}`;
        },
      );
      const [, stage] = (isFrom && /\sAS\s+(\S+)\s*$/i.exec(whole)) || [];
      if (stage !== undefined) earlier.add(stage.toLowerCase());
      return changed;
    });
  };
  const images = new Set<string>();
  withImages((image) => void images.add(image));
  return { text, images: [...images], sources: instructions.flatMap(sourcesOf), withImages };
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

function sourcesOf({
  word,
  words,
}: {
  readonly word: string;
  readonly words: readonly string[];
}): readonly string[] {
  const options = words.filter((one) => one.startsWith('--'));
  if (word === 'RUN') {
    return options
      .filter((one) => /^--mount=/.test(one) && !/\bfrom=|\btype=(?!bind)/.test(one))
      .map((one) => /\b(?:source|src)=([^,]+)/.exec(one)?.[1] ?? '.');
  }
  if (!/^(COPY|ADD)$/.test(word) || options.some((one) => one.startsWith('--from='))) return [];
  const rest = words.filter((one) => !options.includes(one)).join(' ');
  const paths = rest.startsWith('[')
    ? [...rest.matchAll(/"([^"]*)"/g)].map(([, path = '']) => path)
    : rest.split(' ');
  return paths
    .slice(0, -1)
    .filter((path) => !/^<<|:\/\//.test(path))
    .map((path) => (/["'\\]/.test(path) ? '.' : path));
}
