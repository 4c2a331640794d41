import type { History } from '../../core/history/events.ts';
import type { EventOf } from '../../core/history/history.ts';
import { downNodesIn } from '../../core/verdict/down-nodes.ts';
import type { Report } from '../../core/verdict/report.ts';
import { didNotForm, failureOf } from '../facts/failure.ts';
import { isWithin, startUntil } from '../facts/periods.ts';
import { formatTime } from '../text/format.ts';
import { sourceOf } from './count.ts';
import type { Topic } from './phrases.ts';
import { type RankedLine, type RankOptions, rankLogLines } from './rank.ts';
import { isMisconfiguration, STATES_REASON, severityOf } from './severity.ts';

/** What the service logs say about a run that went wrong. */
export interface LogExplanation {
  /** Says which lines these are, or that there are none. */
  readonly title: string;
  readonly lines: readonly RankedLine[];
  /** Problems from before the first fault. A wrong setting is often logged at the start, and matters only later. */
  readonly earlier: readonly RankedLine[];
}

export const EARLIER_TITLE = 'Problems logged before the first fault, which may be harmless';

/** The error of a cluster that does not form points to the logs. */
const NO_LOGS: LogExplanation = { title: 'No service has logged anything', lines: [], earlier: [] };

const SHOWN = 6;
const EARLIER_SHOWN = 2;

const TOPICS: Readonly<Record<string, Topic>> = {
  'lost-writes': 'loss',
  'lost-old-data': 'loss',
  rpo: 'loss',
  'two-primaries': 'split brain',
};

/** Every report of a run shows the same lines, and ranking them reads all logs. */
const explained = new WeakMap<Report, LogExplanation | undefined>();

/** The log lines that most likely explain a failure. Undefined if there is nothing to explain. */
export function logExplanation(report: Report): LogExplanation | undefined {
  if (!explained.has(report)) explained.set(report, explain(report));
  return explained.get(report);
}

function explain(report: Report): LogExplanation | undefined {
  const { history } = report;
  const failure = failureOf(report);
  if (failure === undefined) return undefined;
  const logs = withoutArtefacts(history);
  if (logs.length === 0) return didNotForm(history) ? NO_LOGS : undefined;
  const { periods, measures, unaffected } = failure;
  const rank = (
    options: Pick<RankOptions, 'periods' | 'most' | 'topics' | 'only'>,
  ): readonly RankedLine[] =>
    rankLogLines(logs, {
      ...options,
      down: new Set(
        downNodesIn(history)
          .filter(({ state }) => state !== 'no-primary')
          .map(sourceOf),
      ),
      unaffected: new Set(
        unaffected.flatMap((system) => history.header.topology.services?.[system] ?? []),
      ),
    }).map((line) => ({ ...line, text: withMachineNames(line.text, history) }));
  const topics = measures.flatMap((name) => TOPICS[name] ?? []);
  const lines = rank({ periods, most: SHOWN, topics });
  const { steady } = periods;
  // Most products complain at their start. That is worth reading if the user changed something, or nothing else helps.
  const isChanged = (history.header.ownSettings ?? history.header.setup) !== undefined;
  const hasReason = lines.some(({ text }) => severityOf(text, topics).value >= STATES_REASON);
  const earlier =
    steady === undefined || (hasReason && !isChanged)
      ? []
      : rank({
          periods: startUntil(steady.to),
          most: EARLIER_SHOWN,
          topics: [],
          only: isMisconfiguration,
        });
  const which = steady === undefined ? 'since the start' : 'that the steady state did not have';
  const title =
    lines.length === 0
      ? 'No new log line suggests a cause'
      : `Log lines ${which}, the most likely cause first`;
  return { title, lines, earlier };
}

/**
 * The log without the lines that only a test causes. While the cluster forms, Blackstart polls for its own tables. In a
 * power cut, one process may see another die, after the network and the disk are gone.
 */
function withoutArtefacts({ events }: History): readonly EventOf<'log'>[] {
  const formedAt = events.of('phase').find(({ phase }) => phase === 'steady')?.t ?? 0;
  const cuts = events.of('injection').flatMap(({ fault, index, step, machines }) => {
    const cut = events.of('injected').find((one) => one.index === index && one.step === step);
    return fault === 'power-cycle' && cut
      ? { machines, from: cut.t, to: cut.provenAt ?? cut.t }
      : [];
  });
  return events
    .of('log')
    .filter(({ line }) => !OF_LOGIN.test(line))
    .filter(({ t, machine, line }) =>
      t < formedAt
        ? !/\bblackstart_[a-z]/.test(line)
        : !cuts.some((cut) => isWithin(t, cut) && cut.machines.includes(machine)),
    );
}

/** What a machine's journal has whenever Ansible logs in. */
const OF_LOGIN =
  /^(?:systemd-logind: |sshd: Accepted |\S+ pam_\w+\(\S+:session\)|sudo: .*BECOME-SUCCESS|systemd: .*(?:cgroup|User (?:\w+ )?(?:Slice|Directory|Manager)))/;

/** Products log addresses, and the rest of a report has names. */
function withMachineNames(text: string, { events }: History): string {
  const logged = new Set(text.match(/\b(?:\d{1,3}\.){3}\d{1,3}\b/g));
  const names = events
    .of('phase')
    .flatMap(({ addresses = {} }) => Object.entries(addresses))
    .flatMap(([name, address]) => (logged.has(address) ? `${address} is ${name}` : []));
  return names.length === 0 ? text : `${text}  (${names.join(', ')})`;
}

/** The titles and the lines as plain text. */
export function logExplanationLines(report: Report): readonly string[] {
  const { title, lines = [], earlier = [] } = logExplanation(report) ?? {};
  if (title === undefined) return [];
  const format = (line: RankedLine): string =>
    `  ${formatTime(line.t)}  ${originOf(line)}: ${line.text}`;
  return [
    `${title}${lines.length === 0 ? '.' : ':'}`,
    ...lines.map(format),
    ...(earlier.length === 0 ? [] : [`${EARLIER_TITLE}:`, ...earlier.map(format)]),
  ];
}

/** `redis-2/sentinel and 1 more (4 times)`. */
export function originOf({ sources: [first, ...more], count }: RankedLine): string {
  const times = count === 1 ? 'once' : `${count.toLocaleString('en')} times`;
  return `${first}${more.length === 0 ? '' : ` and ${more.length} more`} (${times})`;
}
