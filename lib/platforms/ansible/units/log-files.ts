import { stripVTControlCharacters } from 'node:util';
import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import { codeOf, messageOf } from '../../../core/errors/errors.ts';
import { atWallTime } from '../../../history/instant.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { POLL_LINE } from '../pacemaker/status.ts';
import type { InspectedMachine } from './inspector.ts';
import { JOURNAL, OF_ANSIBLE, type UnitLog } from './journal.ts';
import {
  type FileVersion,
  nearEnd,
  type Position,
  type ReadPart,
  readOn,
  startOf,
} from './log-tail.ts';
import { type CoveredContainer, containerOf, coverage, isInUnit } from './processes.ts';
import { type Ask, objectIn, type Process, type Relay, startRelay } from './relay.ts';
import { DOCKER } from './running.ts';

interface WrittenFile extends LogName {
  /** In the machine. */
  readonly path: string;
  /** In ms of wall time. */
  readonly createdAt: number;
  readonly writer: Process;
}

/** The verbs of open-files.py. The answer is null if the disk fails. */
interface FileVerbs {
  /** Waits some seconds for a new file, or for a known one to change. */
  changes(
    pattern: string,
    known: Readonly<Record<string, FileVersion | null>>,
  ): { found: readonly WrittenFile[]; changed: Readonly<Record<string, FileVersion>> } | null;
  /** The paths in /var/log. */
  existing(pattern: string): readonly string[] | null;
  version(path: string): FileVersion | null;
  /** In hexadecimal. */
  part(path: string, inode: number, offset: number, length: number): string | null;
}

interface Owner {
  readonly name: string;
  readonly log: UnitLog;
}

interface Followed extends WrittenFile {
  readonly owner: Owner;
  version: FileVersion | null;
  isLog: boolean | undefined;
  /** For the rate limit: the clock time until which this file has used up its share. */
  spentUntil: number;
}

interface Following extends Pick<Building, 'onLog'> {
  readonly machine: InspectedMachine;
  readonly mask: (text: string) => string;
  /** In ms of wall time. */
  readonly since: number;
  /** Found in containers while Docker did not answer. */
  readonly unassigned: WrittenFile[];
  /** `files` and `positions` are keyed by path, and last across boots. */
  readonly files: Map<string, Followed>;
  readonly positions: Map<string, Position>;
}

/** An access log must not flood the history. */
const BYTES_PER_MS = 16;
const BURST_MS = 30_000;
/** The lines from before the run that are kept of an open log. */
const EARLIER_LINES = 100;
const ENDS_WITHIN_MS = 500;
const DOCKER_WITHIN_MS = 5_000;
const SAMPLE_BYTES = 4_096;

/** Adds the log files of a machine's services to their logs, across its boots. */
export async function followLogFiles(
  options: Pick<Following, 'machine' | 'mask' | 'onLog'>,
): Promise<Disposable> {
  const { docker, guest, isUp } = options.machine.systemd;
  const since = monotonicClock.wallTime();
  const following: Following = {
    ...options,
    since,
    unassigned: [],
    files: new Map(),
    positions: new Map(),
  };
  const start = () => startRelay<FileVerbs>(docker, guest, 'open-files.py');
  let current: Relay<FileVerbs> | undefined = await start();
  const follow = async (own: Relay<FileVerbs>): Promise<void> => {
    while (current === own) {
      try {
        // Keep only one old line of a file that is found late. Each line gets the time of its arrival, which would be
        // wrong for them.
        await poll(following, own.ask, 1);
      } catch (error) {
        if (codeOf(error) === 'TIMEOUT') continue;
        const line = `blackstart: log files are not read until the next boot: ${messageOf(error)}`;
        // At a reboot from inside, this program may end before the connection to systemd.
        await monotonicClock.sleep(ENDS_WITHIN_MS);
        if (current === own && isUp())
          options.onLog({ machine: guest.machine.name, service: JOURNAL, line });
        return;
      }
    }
  };
  const stop = (): void => {
    current?.[Symbol.dispose]();
    current = undefined;
  };
  await poll(following, current.ask, EARLIER_LINES);
  await markExisting(following, current.ask);
  void follow(current);
  guest.onPower({
    ending: () => undefined,
    booted: async () => {
      stop();
      current = await start();
      void follow(current);
    },
  });
  return { [Symbol.dispose]: stop };
}

async function poll(
  following: Following,
  ask: Ask<FileVerbs>,
  earlierLines: number,
): Promise<void> {
  const { files, machine } = following;
  const known = [...files.values()].filter((one) => one.isLog !== false);
  const versions = Object.fromEntries(known.map(({ path, version }) => [path, version]));
  const { found = [], changed = {} } = (await ask('changes', LOG_NAME.source, versions)) ?? {};
  for (const file of known) await readNew(following, ask, file, changed[file.path], earlierLines);
  const candidates = [...following.unassigned.splice(0), ...found].filter(
    ({ path }) => !files.has(path),
  );
  const covered = candidates.some(containerFor) ? await coverageNow(machine) : [];
  for (const one of candidates) {
    if (covered === undefined && containerFor(one)) following.unassigned.push(one);
    const owner = files.has(one.path) ? undefined : ownerOf(one, covered ?? [], machine);
    if (owner === undefined) continue;
    const file = {
      ...one,
      owner,
      version: null,
      isLog: undefined,
      spentUntil: Number.NEGATIVE_INFINITY,
    };
    files.set(one.path, file);
    await readNew(following, ask, file, await ask('version', one.path), earlierLines);
  }
}

/** Records the ends of the logs that no process has open now. */
async function markExisting({ positions }: Following, ask: Ask<FileVerbs>): Promise<void> {
  const mark = async (path: string): Promise<void> => {
    const version = positions.has(path) ? null : await ask('version', path);
    if (version !== null) positions.set(path, await nearEnd(version, 0, readerOf(ask, path)));
  };
  const paths = (await ask('existing', LOG_NAME.source)) ?? [];
  await Promise.all(paths.map((path) => mark(path).catch(unlessUnreadable)));
}

const containerFor = ({ name, writer }: WrittenFile): string | undefined =>
  outputOf(name) ?? containerOf(writer);

/** Undefined if a fault or a boot keeps Docker from answering. The other logs must not wait for it. */
async function coverageNow(
  machine: InspectedMachine,
): Promise<readonly CoveredContainer[] | undefined> {
  const docker = machine.systemd.units.find(({ id }) => id === DOCKER)?.tracker.state();
  if (docker !== undefined && docker.facts?.['container'] !== 'running') return undefined;
  const found = await within(
    monotonicClock,
    DOCKER_WITHIN_MS,
    coverage(machine).catch(() => undefined),
  );
  return found === 'late' ? undefined : found.value;
}

function ownerOf(
  file: WrittenFile,
  covered: readonly CoveredContainer[],
  machine: InspectedMachine,
): Owner | undefined {
  const { writer, name } = file;
  const own = machine.systemd.units.find((unit) => isInUnit(writer, unit.id));
  const id = containerFor(file);
  if (id === undefined) return own;
  const container = covered.find((one) => one.id === id);
  const service = machine.containers.find((one) => one.name === container?.name);
  // The journal has the output of a container that a unit runs.
  return service ?? (outputOf(name) === undefined ? (container?.unit ?? own) : undefined);
}

/** `POLL_SECONDS` of open-files.py. A line may be that much older than the last write to its file. */
const POLL_MS = 100;

async function readNew(
  { positions, since, machine, mask, onLog }: Following,
  ask: Ask<FileVerbs>,
  file: Followed,
  version: FileVersion | null | undefined,
  earlierLines: number,
): Promise<void> {
  if (!version) return;
  const { path, name, owner, createdAt } = file;
  const read = readerOf(ask, path);
  try {
    if (!positions.has(path))
      positions.set(
        path,
        createdAt >= since ? startOf(version.inode) : await nearEnd(version, earlierLines, read),
      );
    file.isLog ??= isLog(file, await read(version.inode, 0, SAMPLE_BYTES));
    const before = positions.get(path);
    if (file.isLog && before !== undefined) {
      const now = monotonicClock.now();
      const from = Math.max(file.spentUntil, now - BURST_MS);
      const { position, text, skippedBytes } = await readOn(
        before,
        version,
        Math.max(SAMPLE_BYTES, Math.round((now - from) * BYTES_PER_MS)),
        read,
      );
      positions.set(path, position);
      file.spentUntil = Math.min(now, from + text.length / BYTES_PER_MS);
      const skipped =
        skippedBytes > 0 ? [mask(`blackstart: skipped ${skippedBytes} bytes of ${name}`)] : [];
      const lines = [...skipped, ...linesOf(name, text, mask)].filter(
        (one) => !POLL_LINE.test(one),
      );
      owner.log.add({ kind: 'output', lines, invocation: '', exitCode: undefined });
      const happened = atWallTime(1_000 * version.changedAt, monotonicClock, POLL_MS);
      for (const line of lines)
        onLog({ machine: machine.systemd.guest.machine.name, service: owner.name, line, happened });
    }
    file.version = version;
  } catch (error) {
    unlessUnreadable(error);
  }
}

class Unreadable extends Error {}

const readerOf =
  (ask: Ask<FileVerbs>, path: string): ReadPart =>
  async (...part) => {
    const hex = await ask('part', path, ...part);
    if (hex === null) throw new Unreadable(path);
    return Buffer.from(hex, 'hex');
  };

/** Ignores a file that cannot be read, as during a disk fault. The next poll tries again. */
function unlessUnreadable(error: unknown): void {
  if (!(error instanceof Unreadable)) throw error;
}

/** The paths that a log may have. Python reads this expression too. */
const LOG_NAME = /[._-](log|err|out)([._-]\d[\d_-]{5,})?$|\/logs?\/(.*\/)?[^./]+(\.txt|\.json)?$/;

/** rsyslog's copies of the journal, and Podman's copy of a container's output. */
const COPY =
  /^\/var\/log\/(syslog|messages|secure|debug|(auth|cron|daemon|kern|user)(\.log)?)$|\/ctr\.log$/;

/** Data files that are named like logs, such as RocksDB's 000003.log and Kafka's segments. */
const SEGMENT = /\/0\d+\.log$/;

interface LogName {
  /** The path that the writing process sees. */
  readonly name: string;
  readonly isStderr: boolean;
}

/**
 * Whether a file that a service writes is a log, and no data. A log is text. Outside a folder of logs, it must also have
 * times of day. Undefined if its first bytes do not show that yet.
 */
export function isLog({ name, isStderr }: LogName, head: Buffer): boolean | undefined {
  if (COPY.test(name) || SEGMENT.test(name) || !(isStderr || LOG_NAME.test(name))) return false;
  if (isStderr) return true;
  // A power cut or `copytruncate` may leave zeros in a log.
  const text = head.toString('latin1').replace(/^\0+|(?<=\n)\0+/g, '');
  const isBinary = [...text].some((one) => one < '\t');
  // These texts are data too: files in Redis's protocol, and the index of binary logs.
  if (isBinary || /^(\*\d+|#TS:\d+)\r\n|^\S+\.\d{6}\n/.test(text)) return false;
  if (text === '') return undefined;
  return /\/logs?\//.test(name) || /\d:\d\d:\d\d/.test(text) || undefined;
}

/** The id of the container whose output Docker keeps in this file. */
const outputOf = (name: string): string | undefined => /\/([\da-f]{64})-json\.log$/.exec(name)?.[1];

const LONGEST_LINE = 4_000;

/** The lines of a log as a report shows them. */
export const linesOf = (
  name: string,
  text: string,
  mask: (text: string) => string,
): readonly string[] =>
  text
    .replaceAll('\0', '')
    .split('\n')
    .map((line) => (outputOf(name) === undefined ? line : String(objectIn(line)?.['log'] ?? '')))
    .filter((line) => line.trim() !== '' && !OF_ANSIBLE.test(line))
    .map((line) => mask(stripVTControlCharacters(line)).trimEnd().slice(0, LONGEST_LINE));
