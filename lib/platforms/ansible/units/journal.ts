import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { atWallTime, type Instant } from '../../../history/instant.ts';
import { startIn } from '../../docker/api/exec.ts';
import { demultiplex } from '../../docker/api/output.ts';
import { ENTER, type Guest } from '../machines/guest.ts';
import { POLL_LINE } from '../pacemaker/status.ts';
import { objectIn } from './relay.ts';
import { exitCodeOf } from './unit-state.ts';

/** The service name for the lines of the journal that belong to no service. */
export const JOURNAL = 'journal';

/** The name of the file that keeps a unit down. systemd logs each start that it prevents. */
export const HOLD = 'kept-down-by-blackstart';

export interface JournalEntry {
  /** The unit that has logged it, or that systemd's message is about. */
  readonly unit: string;
  readonly program: string;
  readonly invocation: string;
  readonly lines: readonly string[];
  /** `output` is the unit's own. The others are from systemd. */
  readonly kind: 'output' | 'progress' | 'warning' | 'failure';
  readonly exitCode: number | undefined;
}

const FIELDS =
  'MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,_PID,_SYSTEMD_UNIT,_SYSTEMD_INVOCATION_ID,UNIT,INVOCATION_ID,UNIT_RESULT,EXIT_CODE,EXIT_STATUS';

/** journalctl would not notice a journal whose folder is created later. */
const FOLLOW = `until [ -e /run/systemd/journal/flushed ] || [ $((tries += 1)) -gt 50 ]; do sleep 0.2; done
exec journalctl --boot --follow --no-tail --all --output=json --output-fields=${FIELDS}`;

/** At a shutdown, systemd would wait for minutes for the exit of a process that is not its own child. */
export const AS_ORPHAN = `${ENTER} sh -c "($0) &" | cat`;

/** Reports the journal of the current boot from its start, until the machine ends. */
export async function followJournal(
  docker: Docker,
  { container }: Guest,
  mask: (text: string) => string,
  onEntry: (entry: JournalEntry, happened: Instant | undefined) => void,
): Promise<Disposable> {
  const { stream } = await startIn(
    docker.getContainer(container),
    ['sh', '-c', AS_ORPHAN, FOLLOW],
    monotonicClock,
  );
  for (const input of demultiplex(docker, stream)) {
    createInterface({ input }).on('line', (line) => {
      const fields = line.startsWith('{')
        ? objectIn(line)
        : { MESSAGE: line, SYSLOG_IDENTIFIER: 'journalctl' };
      const entry = fields && entryOf(fields, mask);
      const wallMs = Number(fields?.['__REALTIME_TIMESTAMP']) / 1_000;
      if (entry !== undefined)
        onEntry(entry, wallMs ? atWallTime(wallMs, monotonicClock) : undefined);
    });
  }
  return { [Symbol.dispose]: () => stream.destroy() };
}

const NOTICE = 5;

/** Blackstart or its container causes these lines. A server would not log them, so they explain nothing. */
const OF_HARNESS = [
  new RegExp(HOLD),
  POLL_LINE,
  /^systemd: .*\bCondition\w+=(!container|!\/run\/blackstart\/skipping|\/dev\/tty0)\b/,
  // See `allowHolds` in control.ts.
  /^systemd: Reload(ing)?(\.+$| requested from client | finished in )/,
  // On cgroup v1 in a user namespace, systemd cannot move the process of another user. The process then moves itself.
  /^systemd: Failed to attach \d+ to compat systemd cgroup /,
  /^dbus-daemon: .*Failed to set fd limit/,
];

/** Ansible logs the arguments of each task, which may be secret. */
export const OF_ANSIBLE = /(^| )ansible-\S+ Invoked with /;

/** See systemd.journal-fields(7). */
export function entryOf(
  fields: Readonly<Record<string, unknown>>,
  mask: (text: string) => string,
): JournalEntry | undefined {
  const text = (name: string): string => {
    const value = fields[name] ?? '';
    // A value with control characters is a list of bytes.
    return Array.isArray(value) ? Buffer.from(value).toString() : String(value);
  };
  const program = text('SYSLOG_IDENTIFIER');
  if (OF_ANSIBLE.test(`${program} ${text('MESSAGE')}`)) return undefined;
  if (OF_HARNESS.some((one) => one.test(`${program}: ${text('MESSAGE')}`))) return undefined;
  const ofSystemd =
    text('UNIT_RESULT') !== ''
      ? 'failure'
      : Number(text('PRIORITY')) <= NOTICE
        ? 'warning'
        : 'progress';
  return {
    program,
    unit: text('UNIT') || text('_SYSTEMD_UNIT'),
    invocation: text('INVOCATION_ID') || text('_SYSTEMD_INVOCATION_ID'),
    lines: mask(stripVTControlCharacters(text('MESSAGE')))
      .trimEnd()
      .split('\n'),
    kind: text('_PID') === '1' ? ofSystemd : 'output',
    exitCode:
      text('EXIT_CODE') === ''
        ? undefined
        : exitCodeOf(text('EXIT_CODE') === 'exited' ? 1 : 2, Number(text('EXIT_STATUS'))),
  };
}

type LogEntry = Omit<JournalEntry, 'unit' | 'program'>;

/** The end of a unit's log, as far as it explains a failure. */
export interface UnitLog {
  add(entry: LogEntry): void;
  /** The output of one start, and systemd's first warning about it. Later warnings only follow from the first. */
  lastLines(of: 'last start' | 'last failure'): readonly string[];
  exitCode(): number | undefined;
  hasFailure(): boolean;
  clear(): void;
}

interface Start {
  readonly invocation: string;
  lines: readonly string[];
  warning?: LogEntry;
}

const LAST_LINES = 99;
const KEPT_STARTS = 10;

/** systemd's own lines about an exit and the next attempts would push the cause out of a short excerpt. */
export function unitLog(): UnitLog {
  let last: Start = { invocation: '', lines: [] };
  let failed: Start | undefined;
  let recent: readonly Start[] = [];
  return {
    add: (entry) => {
      const { invocation, kind, lines, exitCode } = entry;
      // Only systemd's lines are in order. The output of a process may arrive several starts early or late.
      const known = invocation === '' ? last : recent.find((one) => one.invocation === invocation);
      const start: Start = known ?? { invocation, lines: [] };
      if (known === undefined) recent = [...recent, start].slice(-KEPT_STARTS);
      if (known === undefined || (kind !== 'output' && start !== failed)) last = start;
      if (kind === 'output') start.lines = [...start.lines, ...lines].slice(-LAST_LINES);
      else if (kind !== 'progress') start.warning ??= entry;
      if (exitCode && start.warning?.exitCode === undefined) start.warning = entry;
      if (kind === 'failure') failed = start;
    },
    lastLines: (of) => {
      const { lines, warning } = of === 'last start' ? last : (failed ?? last);
      // The journal cannot always assign the output of a short process to its start.
      const alike = recent.findLast(
        (one) =>
          one.lines.length > 0 && warning?.exitCode && one.warning?.exitCode === warning.exitCode,
      );
      return [...(lines.length > 0 ? lines : (alike?.lines ?? [])), ...(warning?.lines ?? [])];
    },
    exitCode: () => (failed ?? last).warning?.exitCode,
    hasFailure: () => failed !== undefined,
    clear: () => {
      [last, failed, recent] = [{ invocation: '', lines: [] }, undefined, []];
    },
  };
}
