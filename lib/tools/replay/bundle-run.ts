import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename, extname, join, relative } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { pack } from 'tar-stream';
import { UsageError } from '../../core/errors/errors.ts';
import { writingChosen } from '../../core/errors/write-errors.ts';
import { maskFile, maskPackets } from '../../core/text/mask-file.ts';
import type { History } from '../../history/events.ts';
import type { Header } from '../../history/format/header.ts';
import { HistoryParser } from '../../history/parse.ts';
import { measures } from '../../judge/measures/index.ts';
import { reportOf } from '../../judge/verdict/report.ts';
import { imageName } from '../../model/cluster/image-name.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { plannedServices } from '../../run/preflight/planned-services.ts';
import { readHistoryFile } from '../../run/recording/history-file.ts';
import { replaceFile } from '../../run/store/replace-file.ts';
import { reportTexts } from '../../run/store/write.ts';
import { currentSetUp, fullScenario } from './current-set-up.ts';
import { readStoredRun } from './stored-run.ts';

export interface Bundle {
  readonly run: string;
  readonly path: string;
  readonly bytes: number;
  readonly files: readonly string[];
  readonly masked: readonly MaskedFile[];
  readonly captures: readonly string[];
  /** What was left out, and why. */
  readonly without: readonly string[];
}

/**
 * Packs a run into one archive for sharing: history, logs, configuration, versions, captures and
 * reports. Secrets that are recognised by name or format are masked.
 *
 * @throws UsageError if the history can't be read, or the path is wrong
 * @throws HarnessError if the archive can't be written
 */
export async function bundleRun(folder: string, path: string): Promise<Bundle> {
  const { header } = await readHistoryFile(join(folder, 'history.jsonl'));
  const services = await servicesOf(folder);
  const { entries, masked, captures, leftOut } = bundleEntries(folder, services.files);
  const without = [
    ...services.without,
    ...leftOut.map((name) => `${name}: not a file that a run produces`),
  ];
  const about = { run: header.run, masked, unmasked: captures, without };
  const name = basename(realpathSync(folder));
  const files = [
    { name: 'README.txt', contents: Buffer.from(README) },
    { name: 'bundle.json', contents: Buffer.from(`${JSON.stringify(about, null, 2)}\n`) },
    ...entries,
  ];
  const archive = await archiveOf(
    files.map((entry) => ({ ...entry, name: `${name}/${entry.name}` })),
    { mtime: new Date(header.startedAt) },
  );
  writingChosen(path, () => replaceFile(path, archive), 'choose another path with --output');
  return {
    run: header.run,
    path,
    bytes: archive.length,
    files: files.map((entry) => entry.name),
    masked,
    captures,
    without,
  };
}

interface Services {
  readonly files: Readonly<Record<string, string>>;
  readonly without: readonly string[];
}

const FILE = 'services.json';

/**
 * The services' environment and arguments, if they can be rebuilt. A history stores only a digest. Reading the
 * scenario also makes its secrets known.
 */
async function servicesOf(folder: string): Promise<Services> {
  const none = (why: string): Services => ({
    files: {},
    without: [`${FILE}, the environment and arguments of the services: ${why}`],
  });
  try {
    const stored = await readStoredRun(folder);
    const { versions } = stored.report.history.header;
    if (versions['configuration'] !== currentSetUp(stored).versions['configuration'])
      return none('the scenario or its configuration has changed since the run');
    const planned = servicesAsPlanned(fullScenario(stored));
    return { files: { [FILE]: `${JSON.stringify(planned, null, 2)}\n` }, without: [] };
  } catch (error) {
    if (error instanceof UsageError) return none(error.message);
    throw error;
  }
}

const README = `A run of Blackstart, as it was recorded.

report.html       the report; works offline
history.jsonl     all recorded events; \`blackstart judge history.jsonl\` evaluates them again
results.json      the original results, as JSON
*.log             the logs of the services
scenario.yaml     the scenario; \`blackstart run scenario.yaml\` runs it again
configuration/    the lines of each system's files, without comments
services.json     the environment and arguments that the services were started with
versions.json     the software versions of the run
*.pcap            packet captures, if any were made
bundle.json       what was masked (***), what could not be masked, and what was left out
`;

/** How a service is started, without the addresses of a particular run. */
export interface PlannedService {
  readonly machine: string;
  readonly service: string;
  readonly image: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly arguments: readonly string[];
}

/** The environment and arguments of each service of a scenario. */
const servicesAsPlanned = ({ topology }: Scenario): readonly PlannedService[] =>
  plannedServices(topology).map(({ service, self, hosts }) => ({
    machine: self.name,
    service: service.name,
    image: imageName(service.image),
    environment: service.environment(self, hosts),
    arguments: service.arguments(self, hosts),
  }));

/** What was masked in one file, and how often. */
interface MaskedFile {
  readonly file: string;
  readonly what: string;
  readonly times: number;
}

interface BundleEntries {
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
 * The files of a run's folder that can be shared, plus those in `more`, with secrets masked. An earlier release may
 * have masked less, so every file is masked again, and the other reports are rebuilt from the masked history.
 */
function bundleEntries(folder: string, more: Readonly<Record<string, string>>): BundleEntries {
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

interface TarEntry {
  readonly name: string;
  readonly contents: Buffer;
}

/** A .tar.gz in memory. The same entries and time give the same bytes. */
function archiveOf(
  entries: readonly TarEntry[],
  { mtime }: { readonly mtime: Date },
): Promise<Buffer> {
  const archive = pack();
  const packed = pipeline(archive, createGzip(), buffer);
  for (const { name, contents } of entries) archive.entry({ name, mtime, mode: 0o644 }, contents);
  archive.finalize();
  return packed;
}
