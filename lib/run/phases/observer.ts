import type { Clock } from '../../core/async/clock.ts';
import { type UnreadableSeries, unreadableSeries } from '../../core/async/unreadable-series.ts';
import { within } from '../../core/async/within.ts';
import { withRefusal } from '../../core/text/refusals.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Recorder } from '../../history/history.ts';
import type { Timeline } from '../../history/timeline.ts';
import { ATTACHED_SYSTEM as OTHERS } from '../../model/cluster/attached-project.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { Roster } from '../../model/cluster/roster.ts';
import type { EventWatcher } from '../../model/scenario/event-watcher.ts';
import type { Observation, Redundancy, System, Watcher } from '../../model/scenario/system.ts';
import { machinesWith } from '../../model/scenario/system.ts';
import { markJoining, servicePaths, withRetiredVoters } from './members.ts';

/** An unchanged redundancy is recorded again after this time, so that its duration is known. */
const REPEAT_MS = 500;

/** A node that hangs must not delay the end of a run. */
const LOGIN_WITHIN_MS = 2_000;

export interface ObserverOptions {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly system: System;
  readonly machines: readonly Machine[];
  /** The machines of all systems. */
  readonly allMachines?: readonly Machine[];
  readonly roster?: Roster | undefined;
  readonly events?: Pick<EventWatcher, 'onPoll'>;
  /** The poll interval in ms, if the machine responds within it. */
  readonly everyMs: number;
  /** The scenario's exceptions. `SYSTEM/shards` accepts a layout that lacks redundancy. */
  readonly mayStayUnhealthy?: readonly string[] | undefined;
}

/** Polls the machines of one system. */
export interface Observer extends AsyncDisposable {
  /** The name of the system that it watches. */
  readonly system: string;
  /** Starts no poll until the work is done. */
  withoutPolls<T>(work: () => Promise<T>): Promise<T>;
  /** The state that each machine last reported. */
  readonly latest: ReadonlyMap<string, Observation>;
  /** The clock time since which a machine has been unreachable, or has lost its role. */
  downSince(machine: string): number | undefined;
  /** Whether a machine gives no status, and yet accepts a client's login. Only the check has failed then. */
  lacksOnlyStatus?(machine: string): Promise<boolean>;
  /** For how long redundancy has been full, in ms; 0 while it is not. */
  fullForMs(): number;
  /** For how long it has lacked redundancy while all nodes answered, and none made progress, in ms. */
  stalledForMs?(): number;
  /** Whether the system has yet to recover from Blackstart's own read. */
  isProvisional?(): boolean;
  /** While redundancy is not full: throws if a machine's answers have been unreadable for that long. */
  readonly assertReadable?: UnreadableSeries['assertShorter'];
  /** A description of the latest redundancy. Undefined until every machine has been polled. */
  detail(): string | undefined;
}

/** Sorts observations in the order of the topology, regardless of which machine responded first. */
const inOrder = (
  machines: readonly Machine[],
  latest: ReadonlyMap<string, Observation>,
): ReadonlyMap<string, Observation> =>
  new Map(
    machines.flatMap(({ name }) => {
      const observation = latest.get(name);
      return observation === undefined ? [] : [[name, observation] as const];
    }),
  );

/**
 * Polls every machine of a system for its role, and derives the system's redundancy. Every poll is
 * recorded, even without a change, because split brain is measured by how long each machine is
 * known to have reported the primary role.
 */
export function startObserver(options: ObserverOptions): Observer {
  const { clock, timeline, recorder, system, roster } = options;
  let { machines } = options;
  const latest = new Map<string, Observation>();
  const hadRole = new Set<string>();
  const downSince = new Map<string, number>();
  let reported: (Redundancy & { readonly since: number; readonly reportedAt: number }) | undefined;
  let isUnknown = false;
  const answers = trackAnswers(options);
  const stall = trackStall(clock);

  const report = (): void => {
    if (latest.size < machines.length) return;
    const now = clock.now();
    const observations = inOrder(machines, latest);
    const { full, detail, known, isProvisional } = namingUnanswered(
      redundancyOf(observations, options),
      observations,
    );
    stall.note({ full, detail }, observations);
    // Redundancy stays unknown until a node answers. Otherwise its loss would be recorded, but its
    // return would not.
    const isAnswered = observations.values().some(({ reachable }) => reachable);
    isUnknown = known === false || (isUnknown && !isAnswered);
    const changed =
      reported?.full !== full ||
      reported.detail !== detail ||
      reported.isProvisional !== isProvisional;
    if (reported !== undefined && !changed && now - reported.reportedAt < REPEAT_MS) return;
    if (!isUnknown) {
      recorder.record({
        t: timeline.at(now),
        type: 'redundancy',
        system: system.name,
        full,
        detail,
        ...(isProvisional && { provisional: true }),
      });
    }
    const since = reported?.full === full ? reported.since : now;
    reported = { full, detail, since, reportedAt: now, ...(isProvisional && { isProvisional }) };
  };

  const onPoll = (machine: Machine, polled: Observation, askedAt: number): void => {
    const { name } = machine;
    const observation = markJoining(withExceptions(polled, name, options), machine, {
      roster,
      system: system.name,
      isFull: reported?.full === true,
    });
    latest.set(name, observation);
    answers.note(name, observation);
    const { reachable, role } = observation;
    if (role === 'primary' || role === 'replica') hadRole.add(name);
    const isOut = observation.outside !== undefined || (role === 'none' && hadRole.has(name));
    if (reachable && !isOut) downSince.delete(name);
    else if (!downSince.has(name)) downSince.set(name, clock.now());
    recordPoll(name, observation, options);
    report();
    options.events?.onPoll({ machine: name, system: system.name, observation, askedAt });
  };

  let pause: Promise<unknown> | undefined;
  const polls = startPolls(options, {
    onPoll,
    pause: () => pause,
    onMembers: (now) => {
      [machines, reported] = [now, undefined];
      for (const name of latest.keys())
        if (!now.some((one) => one.name === name)) latest.delete(name);
    },
  });
  return {
    system: system.name,
    latest,
    downSince: (machine) => downSince.get(machine),
    lacksOnlyStatus: async (name) => {
      const [machine, seen] = [machines.find((one) => one.name === name), latest.get(name)];
      if (!machine || !seen || !isUnanswered(seen) || !system.logInAt) return false;
      return within(clock, LOGIN_WITHIN_MS, system.logInAt(machine)).then(
        (answer) => answer !== 'late',
        () => false,
      );
    },
    fullForMs: () => {
      if (machines.length === 0) return Number.POSITIVE_INFINITY;
      if (reported?.full !== true) return 0;
      // With infrequent polls, count only confirmed time, so that the recording does not end before
      // a poll has shown it.
      return (
        (system.minPollIntervalMs === undefined ? clock.now() : reported.reportedAt) -
        reported.since
      );
    },
    stalledForMs: stall.forMs,
    isProvisional: () => reported?.isProvisional === true,
    assertReadable: (than) => (reported?.full ? undefined : answers.assertShorter(than)),
    detail: () => (machines.length === 0 ? 'it has no members' : reported?.detail),
    withoutPolls: (work) => {
      const done = work();
      pause = Promise.allSettled([pause, done]).then(() => undefined);
      return done;
    },
    [Symbol.asyncDispose]: () => polls[Symbol.asyncDispose](),
  };
}

/** The unreadable answers of each machine. */
function trackAnswers({ clock, system }: ObserverOptions): {
  note(machine: string, observation: Observation): void;
  readonly assertShorter: UnreadableSeries['assertShorter'];
} {
  const all = new Map<string, UnreadableSeries>();
  return {
    note: (machine, { reachable, error, unreadable }) => {
      // A poll that has timed out, as on a busy host, shows nothing about the answers.
      if (!reachable && error === undefined && unreadable === undefined) return;
      const series = all.getOrInsertComputed(machine, () =>
        unreadableSeries(clock, { system: system.name, machine }),
      );
      series.note(unreadable);
    },
    assertShorter: (than) => {
      for (const series of all.values()) series.assertShorter(than);
    },
  };
}

interface PollListener {
  onPoll(machine: Machine, observation: Observation, askedAt: number): void;
  /** What the next poll must wait for. */
  pause(): Promise<unknown> | undefined;
  onMembers(machines: readonly Machine[]): void;
}

/** Polls each machine in a loop. If the members change, all get new watchers, because a watcher may count its peers. */
function startPolls(
  options: ObserverOptions,
  { onPoll, pause, onMembers }: PollListener,
): AsyncDisposable {
  const { clock, system, roster, allMachines = options.machines } = options;
  const everyMs = Math.max(options.everyMs, system.minPollIntervalMs ?? 0);
  const startedAt = clock.now();
  let stopping = new AbortController();
  const watch = async (machine: Machine, own: Watcher): Promise<void> => {
    const { signal } = stopping;
    await using watcher = own;
    for (let beat = 0; ;) {
      if (pause() !== undefined) await pause();
      if (signal.aborted) return;
      const askedAt = clock.now();
      const observation = await watcher.observe();
      if (signal !== stopping.signal) return;
      onPoll(machine, observation, askedAt);
      // Polls are aligned, so that the harness wakes once for all machines.
      const sinceMs = clock.now() - startedAt;
      beat = Math.max(beat + 1, Math.ceil(sinceMs / everyMs));
      await clock.sleep(beat * everyMs - sinceMs, signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
      });
    }
  };
  const watchAll = (machines: readonly Machine[]): Promise<void>[] =>
    machines.map((one) => watch(one, system.watch(one, machines, options.allMachines)));
  const watching = watchAll(options.machines);
  const membersNow = (): string =>
    allMachines.flatMap((one) => servicePaths(one, system.name)).join();
  let members = roster && membersNow();
  roster?.onChange(() => {
    if (stopping.signal.aborted || members === membersNow()) return;
    stopping.abort();
    [stopping, members] = [new AbortController(), membersNow()];
    const machines = machinesWith(system.name, allMachines);
    onMembers(machines);
    watching.push(...watchAll(machines));
  });
  return {
    [Symbol.asyncDispose]: async () => {
      stopping.abort();
      await Promise.all(watching);
    },
  };
}

function recordPoll(
  machine: string,
  { reachable, role, members, answers, holds, error, state, ...marks }: Observation,
  { recorder, timeline, system }: ObserverOptions,
): void {
  recorder.record({
    t: timeline.now(),
    type: 'observation',
    system: system.name,
    machine,
    reachable,
    role,
    members: [...members],
    ...(answers === undefined ? {} : { answers }),
    ...(holds === undefined ? {} : { holds: [...holds] }),
    ...(marks.isJoining && { joining: true }),
    ...(marks.isIndirect && { indirect: true }),
    ...(marks.isSteppingDown && { steppingDown: true }),
    ...(marks.isManaged && { managed: true }),
    ...(error === undefined ? {} : { error }),
    state: { ...state },
  });
}

function redundancyOf(
  observations: ReadonlyMap<string, Observation>,
  { system, mayStayUnhealthy }: ObserverOptions,
): Redundancy {
  const found = withRetiredVoters(system.redundancy(observations), observations);
  if (!found.isFormed) return found;
  const name = `${system.name}/shards`;
  return isExcepted(name, mayStayUnhealthy)
    ? { full: true, detail: `${found.detail}; the scenario allows that` }
    : { full: false, detail: `${found.detail} (to accept that, waive unhealthy on ${name})` };
}

/**
 * Treats a machine as reachable if its only stopped services are outside all systems and may stay
 * down, so that the run does not wait for them. The observations of such services have one state
 * for each.
 */
function withExceptions(
  polled: Observation,
  machine: string,
  { system, mayStayUnhealthy }: ObserverOptions,
): Observation {
  if (system.name !== OTHERS) return polled;
  const down = Object.keys(polled.state).filter((name) => polled.state[name] !== 'running');
  const isAllowed = down.every((name) => isExcepted(`${machine}/${name}`, mayStayUnhealthy));
  return down.length > 0 && isAllowed ? { ...polled, reachable: true } : polled;
}

/**
 * Adds the names of the machines that gave no status, unless the system's description already has
 * them. Such a node may still serve its clients, so a count like `0 of 3 nodes synced` alone would
 * claim more than is known.
 */
function namingUnanswered(
  redundancy: Redundancy,
  observations: ReadonlyMap<string, Observation>,
): Redundancy {
  if (redundancy.full) return redundancy;
  const words = redundancy.detail.split(/[\s,;:()]+/);
  const unanswered = [...observations]
    .filter(([, seen]) => isUnanswered(seen))
    .map(([name]) => name)
    .filter((name) => !words.includes(name));
  const named = unanswered.length === 0 ? '' : `; no status from ${shortList(unanswered)}`;
  const detail =
    unanswered.length === observations.size
      ? 'no node answered the status check'
      : `${redundancy.detail}${named}`;
  return { ...redundancy, detail: withRefusal(detail, observations) };
}

const isUnanswered = ({ reachable, state }: Observation): boolean =>
  !reachable && Object.keys(state).length === 0;

/** A busy host lets single polls time out. A node that is silent for longer may be working on its start. */
const SILENT_AT_MOST_MS = 3_000;

interface Stall {
  note(redundancy: Redundancy, observations: ReadonlyMap<string, Observation>): void;
  forMs(): number;
}

/**
 * Tracks for how long a system has lacked its redundancy without any progress, although all its nodes answer. They then
 * get CPU time, so a slow host is not the reason. Progress is a new state, a higher position, or a state transfer.
 */
function trackStall(clock: Pick<Clock, 'now'>): Stall {
  const states = new Set<string>();
  const positions = new Map<string, number>();
  const answeredAt = new Map<string, number>();
  let since = clock.now();
  return {
    note: ({ full, detail }, observations) => {
      const now = clock.now();
      if (full) {
        states.clear();
        positions.clear();
        since = now;
      }
      for (const [name, { reachable, isRefused, isDonor, catchingUp = 0 }] of observations) {
        if (reachable || isRefused) answeredAt.set(name, now);
        const isSilent = now - (answeredAt.get(name) ?? 0) > SILENT_AT_MOST_MS;
        const best = positions.get(name) ?? 0;
        if (isSilent || isDonor || catchingUp > best) since = now;
        positions.set(name, Math.max(best, catchingUp));
      }
      if (states.has(detail) || !observations.values().every(({ reachable }) => reachable)) return;
      states.add(detail);
      since = now;
    },
    forMs: () => clock.now() - since,
  };
}
