import { readdirSync, readFileSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import type { History } from '../../core/history/events.ts';
import type { Header } from '../../core/history/format/header.ts';
import { HistoryParser } from '../../core/history/parse.ts';
import { maskFile, maskPackets } from '../../core/text/mask-file.ts';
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
  /** Packet captures. Only known secrets are masked in them, and only within one packet. */
  readonly captures: readonly string[];
  /** Files in the folder that a run does not produce. They are not included. */
  readonly leftOut: readonly string[];
}

/** The kinds of text files that a run produces, apart from its reports. */
const TEXTS: readonly string[] = ['.jsonl', '.json', '.log', '.yaml', '.txt', '.cnf', '.conf'];

const CAPTURES: readonly string[] = ['.pcap', '.pcapng'];

const HISTORY = 'history.jsonl';

/**
 * The files of a run's folder that can be shared, and some more, with secrets masked. An earlier release has masked
 * less, so all is masked again, and the other reports are rebuilt from the masked history.
 */
export function bundleEntries(
  folder: string,
  more: Readonly<Record<string, string>>,
): BundleEntries {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .toSorted();
  const masked: MaskedFile[] = [];
  const entryOf = (name: string, content: string): TarEntry => {
    const { text, found } = maskFile(name, content);
    masked.push(...countsIn(name, found));
    return { name, contents: Buffer.from(text) };
  };
  const maskedTexts = names
    .filter((name) => TEXTS.includes(extname(name)))
    .map((name) => entryOf(name, readFileSync(join(folder, name), 'utf8')));
  const history = historyIn(maskedTexts);
  const made = reportTexts(reportOf(history, measures));
  const entries = [
    // Keep the stored results, because the current measures may give different ones.
    ...maskedTexts,
    ...Object.entries(made).flatMap(([name, text]) =>
      maskedTexts.some((one) => one.name === name) ? [] : entryOf(name, text),
    ),
    ...Object.entries({ ...aboutTheRun(history.header), ...more }).map(([name, text]) =>
      entryOf(name, text),
    ),
  ];
  const captures = names.filter((name) => CAPTURES.includes(extname(name)));
  const packets = captures.map((name) => ({
    name,
    contents: maskPackets(readFileSync(join(folder, name))),
  }));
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
const aboutTheRun = ({ versions, configuration = {} }: Header): Record<string, string> =>
  Object.fromEntries([
    ['versions.json', `${JSON.stringify(versions, null, 2)}\n`],
    ...Object.entries(configuration).map(([system, lines]) => [
      `configuration/${system}.txt`,
      `${lines.join('\n')}\n`,
    ]),
  ]);

/** Each kind of secret once, with how often it was found. */
const countsIn = (file: string, found: readonly string[]): readonly MaskedFile[] =>
  [...Map.groupBy(found, (what) => what)].map(([what, all]) => ({
    file,
    what,
    times: all.length,
  }));
