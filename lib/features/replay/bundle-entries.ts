import { readdirSync, readFileSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import type { History } from '../../core/history/events.ts';
import type { Header } from '../../core/history/format/header.ts';
import { HistoryParser } from '../../core/history/parse.ts';
import { valueWithoutSecrets, withoutSecrets } from '../../core/text/secrets.ts';
import { reportOf } from '../../core/verdict/report.ts';
import { measures } from '../../judge/measures/index.ts';
import { reportTexts } from '../../run/store/write.ts';
import type { TarEntry } from './tar-file.ts';

/** What was masked in one file, and how often. */
export interface MaskedFile {
  readonly file: string;
  readonly what: string;
  readonly times: number;
}

export interface BundleEntries {
  readonly entries: readonly TarEntry[];
  readonly masked: readonly MaskedFile[];
  /** Packet captures. They are included raw, because their content cannot be masked. */
  readonly captures: readonly string[];
  /** Files in the folder that a run does not produce. They are not included. */
  readonly leftOut: readonly string[];
}

/** The function that masks secrets, for each file extension. */
const maskers: Readonly<Record<string, (text: string, known: readonly string[]) => Masked>> = {
  '.jsonl': linesOfJson,
  '.json': jsonText,
  '.log': withoutSecrets,
  '.yaml': withoutSecrets,
  '.txt': withoutSecrets,
  '.cnf': withoutSecrets,
  '.conf': withoutSecrets,
};

type Masked = ReturnType<typeof withoutSecrets>;

const CAPTURES: readonly string[] = ['.pcap', '.pcapng'];

const HISTORY = 'history.jsonl';

/**
 * The files of a run's folder that can be shared, with secrets masked. Other reports are rebuilt
 * from the masked history, because a page embeds JSON in escaped HTML, which cannot be masked line
 * by line.
 */
export function bundleEntries(folder: string, known: readonly string[]): BundleEntries {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .toSorted();
  const masked: MaskedFile[] = [];
  const maskedTexts = names.flatMap((name): TarEntry[] => {
    const mask = maskers[extname(name)];
    if (mask === undefined) return [];
    const { text, found } = mask(readFileSync(join(folder, name), 'utf8'), known);
    masked.push(...countsIn(name, found));
    return [{ name, contents: Buffer.from(text) }];
  });
  const history = historyIn(maskedTexts);
  const made = reportTexts(reportOf(history, measures));
  const entries = [
    // Keep the stored results, because the current measures may give different ones.
    ...maskedTexts,
    ...Object.entries(made).flatMap(([name, text]) =>
      maskedTexts.some((one) => one.name === name) ? [] : [{ name, contents: Buffer.from(text) }],
    ),
    ...aboutTheRun(history.header),
  ];
  const captures = names.filter((name) => CAPTURES.includes(extname(name)));
  const packets = captures.map((name) => ({ name, contents: readFileSync(join(folder, name)) }));
  const included = [...entries, ...packets];
  return {
    entries: included,
    masked,
    captures,
    leftOut: names.filter((name) => !included.some((entry) => entry.name === name)),
  };
}

function historyIn(entries: readonly TarEntry[]): History {
  const parser = new HistoryParser(HISTORY);
  const text = entries.find(({ name }) => name === HISTORY)?.contents.toString('utf8') ?? '';
  parser.push(text);
  return parser.finish();
}

/** The versions and each system's configuration, as separate files. */
const aboutTheRun = ({ versions, configuration = {} }: Header): readonly TarEntry[] => [
  { name: 'versions.json', contents: Buffer.from(`${JSON.stringify(versions, null, 2)}\n`) },
  ...Object.entries(configuration).map(([system, lines]) => ({
    name: `configuration/${system}.txt`,
    contents: Buffer.from(`${lines.join('\n')}\n`),
  })),
];

/** Masks JSON Lines. A line that a crash truncated is masked as plain text. */
function linesOfJson(text: string, known: readonly string[]): Masked {
  const found: string[] = [];
  const lines = text.split('\n').map((line) => {
    const masked = line === '' ? { text: line, found: [] } : jsonText(line, known);
    found.push(...masked.found);
    return masked.text;
  });
  return { text: lines.join('\n'), found };
}

/** Masks JSON. If there is nothing to mask, the text is returned byte for byte. */
function jsonText(text: string, known: readonly string[]): Masked {
  const parsed = parse(text);
  if (parsed === undefined) return withoutSecrets(text, known);
  const { value, found } = valueWithoutSecrets(parsed.value, known);
  if (found.length === 0) return { text, found };
  return { text: JSON.stringify(value, null, text.includes('\n') ? 2 : undefined), found };
}

function parse(text: string): { readonly value: unknown } | undefined {
  try {
    return { value: JSON.parse(text) };
  } catch {
    return undefined;
  }
}

/** Each kind of secret once, with how often it was found. */
export const countsIn = (file: string, found: readonly string[]): readonly MaskedFile[] =>
  [...Map.groupBy(found, (what) => what)].map(([what, all]) => ({
    file,
    what,
    times: all.length,
  }));
