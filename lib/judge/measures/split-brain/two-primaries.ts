import { groupedBy, type Sequence, sortedBy } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import { loadEndOf } from '../../../history/events.ts';
import { coveredMs } from '../../../history/load-changes.ts';
import { type Poll, pollsBySystem, type SystemPolls, upTo } from '../../../history/polls.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { firstSentFrom, type Probe, probesOnSystem } from '../history/probes.ts';
import { sharedAddressesIn } from './shared-addresses.ts';

/**
 * The duration of split brain: two machines act as primary at the same time, for groups with no
 * common member.
 *
 * A machine's period as primary lasts from the first to the last evidence of it. Evidence is the
 * role that the machine reports in consecutive polls, and the writes that it acknowledged before it
 * reported another role. A write counts at the time when it was sent. Unobserved time is not
 * counted, so the value is a lower bound. Any observed overlap counts as at least one poll
 * interval. The virtual IPs of a user's deployment have a finding of their own.
 */
export const twoPrimaries: Measure = {
  name: 'two-primaries',
  unit: 'ms',
  kind: 'safety',
  obligation: 'shown',
  stalls: 'pause',
  meaning: 'duration of split brain: two machines acted as primary for separate groups of nodes',
  of: (history) => {
    const steadyAt = history.events.of('steadiness')[0]?.t ?? 0;
    const ofRoles = [...pollsBySystem(history.events)].map(
      ([system, { all: seen, byMachine }]): Finding => {
        const roles = new Set(seen.map(({ role }) => role));
        const writes = writesOf(history, system);
        const facts = { seen, byMachine, writes, history };
        if (roles.has(UNKNOWN) && !roles.has('primary')) return rolesUnknown(system, facts);
        const overlaps = overlapsIn(facts);
        // If a node's role is known only through its peers, it is unknown exactly while the node is
        // cut off, which is when a split brain would occur.
        const isUnseen = seen.some(
          ({ t, indirect, role }) => indirect && role === UNKNOWN && t > steadyAt,
        );
        if (isUnseen && overlaps.length === 0) return rolesUnknown(system, facts);
        const found = find(system, overlaps, facts);
        const notApplicable = whyNotApplicable(system, facts);
        const harmless = whyHarmless(overlaps, facts);
        return { ...found, ...(notApplicable && { notApplicable }), ...(harmless && { harmless }) };
      },
    );
    return [...ofRoles, ...sharedAddressesIn(history)];
  },
};

/**
 * Why split brain is impossible in this system, if it is. That needs a cluster that was steady, and
 * so has shown all its roles. One that was never steady may just have failed to elect a primary.
 */
function whyNotApplicable(
  system: string,
  { seen, byMachine, history: { events } }: SystemFacts,
): string | undefined {
  if (!events.of('steadiness').some(({ steady }) => steady)) return undefined;
  const hasRoles = seen.some(({ role, holds = [] }) => role !== 'none' || holds.length > 0);
  if (!hasRoles) return `${system} has no primary`;
  return byMachine.size < 2 ? `${system} has only one node` : undefined;
}

/** These operations show that a node serves, but cannot conflict with those of another. */
const CHANGING_NOTHING: readonly string[] = ['receive', 'get', 'visit', 'connect', 'show'];

interface SystemFacts extends Pick<SystemPolls, 'byMachine'> {
  readonly seen: Sequence<Poll>;
  readonly writes: ReadonlyMap<string, Sequence<Probe>>;
  readonly history: History;
}

/**
 * Why an overlap of two primaries is harmless, if it is. A primary that was cut off, or has just
 * returned, keeps its role until it learns of its successor. That is normal in a failover, unless
 * both accept writes, or the cluster never settles on one.
 */
function whyHarmless(
  overlaps: readonly Overlap[],
  { seen, byMachine, writes, history }: SystemFacts,
): string | undefined {
  if (overlaps.length === 0) return undefined;
  const finalAt = loadEndOf(history);
  const underLoad = overlaps.filter(({ from }) => from <= finalAt);
  if (underLoad.length === 0) return 'two nodes led only while they were restarted, without load';
  if (seen.some(({ managed }) => managed)) return undefined;
  const lastPollAt = (machine: string): number =>
    upTo(byMachine.get(machine) ?? [], finalAt).at(-1)?.t ?? 0;
  const isLeftOver = ({ periods }: Overlap): boolean =>
    periods.every(({ machine, until }) => until.t >= lastPollAt(machine));
  const bothWrote = ({ from, until, periods }: Overlap): boolean =>
    periods.every(({ machine, until: last }) => {
      const own = writes.get(machine) ?? [];
      return own
        .slice(firstSentFrom(own, from), firstSentFrom(own, until + 1))
        .some(
          ({ f, invokedAt, settled, settledAt }) =>
            !CHANGING_NOTHING.includes(f) &&
            invokedAt <= until &&
            (settledAt <= last.t || settled === last.position),
        );
    });
  return underLoad.some((one) => isLeftOver(one) || bothWrote(one))
    ? undefined
    : 'the two primaries never took writes at the same time, and only one was left at the end';
}

/** The role of a machine whose product the harness does not know. */
const UNKNOWN = 'unknown';

function rolesUnknown(system: string, facts: SystemFacts): Finding {
  const harmless = whyRolesAreNotNeeded(facts);
  return {
    status: 'unknown',
    subject: { system },
    evidence: [],
    note: '',
    reason: 'the roles of the machines in this system cannot be determined',
    ...(harmless && { harmless }),
  };
}

/**
 * Why unknown roles do not matter, if they do not. If two primaries both accepted writes, the data
 * shows it. The roles are needed only to detect a cluster that stays split.
 */
function whyRolesAreNotNeeded({ byMachine, writes, history }: SystemFacts): string | undefined {
  const finalAt = loadEndOf(history);
  const last = [...byMachine.values()].flatMap((polls) => upTo(polls, finalAt).at(-1)?.role ?? []);
  if (last.length < 2) return 'it has only one node';
  if (writes.values().every((own) => own.every(({ f }) => CHANGING_NOTHING.includes(f))))
    return 'it took no writes';
  return last.includes(UNKNOWN)
    ? undefined
    : 'some roles were unknown for a time, but all were known at the end';
}

/** A time at which a machine is known to act as primary. */
interface Evidence {
  readonly t: number;
  readonly position: number;
}

interface PrimaryPeriod {
  readonly machine: string;
  readonly members: readonly string[];
  readonly from: Evidence;
  readonly until: Evidence;
}

interface Overlap {
  readonly from: number;
  readonly until: number;
  readonly periods: readonly [PrimaryPeriod, PrimaryPeriod];
  readonly resource?: string;
}

/** A system's acknowledged writes, grouped by the acknowledging machine and sorted by send time. */
function writesOf(history: History, system: string): ReadonlyMap<string, Sequence<Probe>> {
  const writes = probesOnSystem(history, system).filter(
    ({ f, outcome }) => f !== 'read' && outcome === 'ok',
  );
  return groupedBy(
    sortedBy(writes, ({ invokedAt }) => invokedAt),
    ({ machine }) => machine ?? '',
  );
}

/**
 * If machines report the resources that they own, each resource counts as a separate primary role.
 * Writes are then not used, because a response does not identify the resource.
 */
function overlapsIn({ seen, byMachine, writes }: SystemFacts): readonly Overlap[] {
  const resources = new Set(Iterator.from(seen).flatMap(({ holds = [] }) => holds));
  const machines = [...byMachine];
  if (resources.size === 0)
    return overlapsOf(
      machines.flatMap(([machine, polls]) => primaryPeriodsOf(polls, writes.get(machine) ?? [])),
    );
  return [...resources]
    .flatMap((resource) => {
      const asRole = (poll: Poll): Poll => ({
        ...poll,
        role: poll.holds?.includes(resource) ? 'primary' : 'none',
      });
      const periods = machines.flatMap(([, polls]) => primaryPeriodsOf(polls.map(asRole), []));
      return overlapsOf(periods).map((overlap) => ({ ...overlap, resource }));
    })
    .sort((one, other) => one.from - other.from);
}

/**
 * The first and the last evidence of each primary, from the overlap on. Reports take the earliest
 * for its beginning, and the older primary may have been elected at any earlier fault.
 */
const evidenceOf = (overlap: Overlap, byMachine: SystemFacts['byMachine']): readonly number[] =>
  overlap.periods.flatMap(({ machine, from, until }) => {
    const polls = upTo(byMachine.get(machine) ?? [], until.t);
    const first = from.t < overlap.from ? polls.at(upTo(polls, overlap.from).length) : from;
    return [(first ?? until).position, until.position];
  });

function find(
  system: string,
  overlaps: readonly Overlap[],
  { byMachine, history }: SystemFacts,
): Finding {
  const resolution = history.header.observeEveryMs;
  const resources = [...new Set(overlaps.flatMap(({ resource }) => resource ?? []))];
  const twice = resources.length === 0 ? '' : `; active on two machines: ${resources.join(', ')}`;
  const value = overlaps.length > 0 ? Math.max(resolution, coveredMs(overlaps)) : 0;
  const [first] = overlaps;
  return {
    status: 'known',
    subject: { system },
    value: Math.round(value * 1_000) / 1_000,
    resolution,
    evidence: overlaps.flatMap((overlap) => evidenceOf(overlap, byMachine)),
    note:
      first === undefined
        ? ''
        : `${first.periods[0].machine} and ${first.periods[1].machine}, first at ${(first.from / 1_000).toFixed(2)} s into the run${twice}`,
  };
}

/** The periods of one machine, from its polls and the writes that it acknowledged. */
function primaryPeriodsOf(
  polls: Sequence<Poll>,
  writes: Sequence<Probe>,
): readonly PrimaryPeriod[] {
  const all = sinceJoining(polls, writes).map(untilSteppedDown(polls, writes));
  const periods: PrimaryPeriod[] = [];
  let open: { readonly from: Poll; last: Poll } | undefined;
  const close = (nextAt: number): void => {
    if (open === undefined) return;
    const { from, last } = open;
    const until = lastEvidence(last, nextAt, writes);
    periods.push({ machine: from.machine, members: from.members, from, until });
    open = undefined;
  };
  for (const now of all) {
    if (now.role !== 'primary' || !same(open?.from.members ?? [], now.members)) close(now.t);
    if (now.role !== 'primary') continue;
    open ??= { from: now, last: now };
    open.last = now;
  }
  close(Number.POSITIVE_INFINITY);
  return periods;
}

/**
 * Drops the polls of a new node from before it joined, because it may be its own primary until a
 * command makes it join. They are kept if it acknowledged a write in that time, or if it never
 * joins.
 */
function sinceJoining(polls: Sequence<Poll>, [write]: Sequence<Probe>): Sequence<Poll> {
  const alone = polls.findLast(({ joining, role }) => joining && role === 'primary');
  if (alone === undefined || polls.at(-1)?.joining) return polls;
  return write && write.settledAt <= alone.t ? polls : polls.filter(({ joining }) => !joining);
}

/**
 * Treats a node that reports stepping down as still primary, if it acknowledged a write between two
 * such polls.
 */
function untilSteppedDown(polls: Sequence<Poll>, writes: Sequence<Probe>): (poll: Poll) => Poll {
  const series: Poll[][] = [];
  let previous: Poll | undefined;
  for (const poll of polls) {
    if (poll.steppingDown && previous?.steppingDown) series.at(-1)?.push(poll);
    else if (poll.steppingDown) series.push([poll]);
    previous = poll;
  }
  const writing = series.filter((polls) => {
    const [from = 0, until = 0] = [polls[0]?.t, polls.at(-1)?.t];
    return writes.some(
      ({ f, settledAt }) => f !== 'receive' && settledAt > from && settledAt <= until,
    );
  });
  const primary = new Set(writing.flat().map(({ position }) => position));
  return (poll) => (primary.has(poll.position) ? { ...poll, role: 'primary' } : poll);
}

/**
 * The latest write that was sent and acknowledged between two polls, or else the first poll itself.
 */
function lastEvidence(poll: Poll, nextAt: number, writes: Sequence<Probe>): Evidence {
  const until = firstSentFrom(writes, nextAt);
  const from = firstSentFrom(writes, poll.t);
  const last = writes.slice(from, until).findLast(({ settledAt }) => settledAt <= nextAt);
  return last === undefined ? poll : { t: last.invokedAt, position: last.settled };
}

const same = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && one.every((name) => other.includes(name));

function overlapsOf(periods: readonly PrimaryPeriod[]): readonly Overlap[] {
  return periods
    .flatMap((one, index) =>
      periods
        .slice(index + 1)
        .filter((other) => one.from.t <= other.until.t && other.from.t <= one.until.t)
        .map((other) => [one, other] as const),
    )
    .filter(([one, other]) => one.machine !== other.machine)
    .filter(([one, other]) => !one.members.some((name) => other.members.includes(name)))
    .map((pair) => ({
      from: Math.max(...pair.map(({ from }) => from.t)),
      until: Math.min(...pair.map(({ until }) => until.t)),
      periods: pair,
    }))
    .sort((one, other) => one.from - other.from);
}
