import { countBefore, numbersOf, type Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import { finalPhaseIn } from '../../../history/events.ts';
import type { Fact } from '../../../history/format/values.ts';
import { type Poll, pollsBySystem, upTo } from '../../../history/polls.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { probesOnSystem } from '../history/probes.ts';

/**
 * The longest tolerated time without knowing whether a server responds. A pinging client gets no
 * replies while it reconnects.
 */
const MAX_UNDETERMINED_MS = 5_000;

/** A response to a call proves for this long that the server is not deaf. */
const RESPONSE_VALID_MS = 1_000;

/**
 * The longest time for which a server was deaf: it did not respond, although its process was
 * running, its broker had full redundancy, and other servers responded through that broker. A
 * server does not count as deaf while it or its broker is down. The value is a lower bound, because
 * the silence is detected some seconds after it begins.
 */
export const deaf: Measure = {
  name: 'deaf',
  unit: 'ms',
  kind: 'safety',
  stalls: 'pause',
  meaning:
    'longest time for which a running server did not respond although its broker was healthy',
  of: (history) => {
    const finalAt = finalPhaseIn(history.events)?.t ?? Number.POSITIVE_INFINITY;
    return [...pollsBySystem(history.events)]
      .flatMap(([system, { byMachine }]) =>
        [...byMachine].map(([machine, polls]) => ({ system, machine, polls })),
      )
      .toSorted((one, other) =>
        `${one.system} ${one.machine}`.localeCompare(`${other.system} ${other.machine}`),
      )
      .flatMap(({ polls, ...server }) => {
        const own = polls.slice(
          0,
          countBefore(polls, ({ t }) => t < finalAt),
        );
        return own.some(({ answers }) => answers !== undefined)
          ? deafnessOf(own, { ...server, history })
          : [];
      });
  },
};

/** Consecutive polls with the same result. */
interface Stretch {
  readonly from: Poll;
  readonly until: Poll;
}

interface Server {
  readonly machine: string;
  readonly system: string;
  readonly history: History;
}

function deafnessOf(polls: Sequence<Poll>, { machine, system, history }: Server): Finding {
  const subject = { system, machine };
  const isHealthy = brokerHealth(history, system, settingIn(polls, 'through'));
  if (isHealthy === undefined) {
    const reason = 'the broker of this server was not monitored';
    return { status: 'unknown', subject, evidence: [], note: '', reason };
  }
  const pingedEveryMs = Number(settingIn(polls, 'pingedEveryMs') ?? 0);
  const hasAnswered = callsAnsweredBy(machine, system, history);
  const lives = (poll: Poll): boolean =>
    poll.reachable && isHealthy(poll.t) && !hasAnswered(poll.t - RESPONSE_VALID_MS, poll.t);
  const silent = longest(polls, (poll) => lives(poll) && poll.answers === false);
  const undeterminedMs = lengthOf(longest(polls, (poll) => lives(poll) && poll.answers === null));
  const last = polls.at(-1);
  const isOpen = last?.reachable === true && last.answers !== true && !isHealthy(last.t);
  const reason = isOpen
    ? 'the server was not responding at the end, but its broker had not regained full redundancy'
    : `for ${seconds(undeterminedMs)} it could not be determined whether the server was responding`;
  const isConclusive = !isOpen && undeterminedMs <= MAX_UNDETERMINED_MS;
  const resolution = Math.max(history.header.observeEveryMs, pingedEveryMs);
  if (silent === undefined) {
    const base = { subject, evidence: [], note: '' };
    return isConclusive
      ? { ...base, status: 'known', value: 0, resolution }
      : { ...base, status: 'unknown', reason };
  }
  const { from, until } = silent;
  const base = { subject, evidence: [from.position, until.position], resolution };
  const note = `${at(from)} to ${at(until)}; ${endOf(silent, polls, history)}${listedAs(silent, polls)}`;
  return isConclusive
    ? { ...base, status: 'known', value: lengthOf(silent), note }
    : { ...base, status: 'censored', atLeast: lengthOf(silent), note: `${note}; ${reason}` };
}

/**
 * Whether the server responded to a call in a period. If it did, it is not deaf, even if the
 * pinging client got no reply.
 */
function callsAnsweredBy(
  machine: string,
  system: string,
  history: History,
): (from: number, until: number) => boolean {
  const answered = probesOnSystem(history, system).filter(
    ({ outcome, answer }) => outcome === 'ok' && answer === machine,
  );
  const times = numbersOf(answered, ({ settledAt }) => settledAt).sort();
  return (from, until) => (times[countBefore(times, (t) => t <= from)] ?? Number.NaN) <= until;
}

function longest(polls: Sequence<Poll>, holds: (poll: Poll) => boolean): Stretch | undefined {
  let current: Stretch | undefined;
  let found: Stretch | undefined;
  for (const poll of polls) {
    current = holds(poll) ? { from: current?.from ?? poll, until: poll } : undefined;
    if (current !== undefined && lengthOf(current) >= lengthOf(found)) found = current;
  }
  return found;
}

const lengthOf = (stretch: Stretch | undefined): number =>
  stretch === undefined ? 0 : Math.round(stretch.until.t - stretch.from.t);

/**
 * A setting that the monitor records in its polls: the broker that it pings `through`, or the ping
 * interval.
 */
const settingIn = (polls: Sequence<Poll>, word: 'through' | 'pingedEveryMs'): Fact | undefined =>
  polls.find(({ state }) => word in state)?.state[word];

/**
 * Returns a function: whether the broker last reported full redundancy at a given time. If no
 * broker is named, all other systems must have reported it. Undefined if there are no such reports.
 */
function brokerHealth(
  { events }: History,
  system: string,
  broker: Fact | undefined,
): ((t: number) => boolean) | undefined {
  const others = Map.groupBy(
    events
      .of('redundancy')
      .filter((event) =>
        broker === undefined ? event.system !== system : event.system === broker,
      ),
    (event) => event.system,
  );
  if (others.size === 0) return undefined;
  return (t) =>
    [...others.values()].every(
      (reports) => reports[countBefore(reports, (event) => event.t <= t) - 1]?.full ?? false,
    );
}

/** Describes what made the server respond again: a restart, the healing of a fault, or neither. */
function endOf({ until }: Stretch, polls: Sequence<Poll>, { events }: History): string {
  const back = polls.find(({ t, answers }) => t > until.t && answers === true);
  if (back === undefined) return 'the server never responded again';
  const after = (t: number): boolean => t <= back.t && t > until.t - RECOVERY_AFTER_HEAL_MS;
  const healed = events.of('healed').filter(({ t }) => after(t));
  const restarted = polls.some(({ t, reachable }) => t > until.t && t < back.t && !reachable);
  if (restarted) return 'the server recovered when it was restarted';
  return healed.length > 0
    ? 'the server recovered when the fault was healed'
    : 'the server recovered by itself';
}

/**
 * Describes the server's state in the product's own service list during that time, if the monitor
 * reads such a list.
 */
function listedAs({ from, until }: Stretch, polls: Sequence<Poll>): string {
  const reports = [...upTo(polls, until.t).filter(({ t }) => t >= from.t)].flatMap(
    ({ state: { listed } }) => listed ?? [],
  );
  if (reports.length === 0) return '';
  const up = reports.filter((state) => state === 'up').length;
  return `; the service list reported "up" in ${up} of ${reports.length} polls`;
}

/** A server may need this long to recover after a fault is healed. */
const RECOVERY_AFTER_HEAL_MS = 10_000;

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;
const at = ({ t }: Poll): string => seconds(t);
