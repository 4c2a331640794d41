import { sum } from '../../../core/lists.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { plural } from '../../../core/text/wording.ts';
import type { History } from '../../../history/events.ts';
import { finalPhaseIn } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { EventOf } from '../../../history/history.ts';
import { isExcepted } from '../../../model/cluster/health-check.ts';
import { nameOf, rejectedNodesIn } from '../down-nodes.ts';
import { type Gap, inconclusive, unmeasured } from '../gap.ts';
import { hostOverloadsOf } from '../stalls.ts';
import { becameRedundantLate } from '../unhealthy.ts';

/** A workload may skip the operations of this much time, as while its clients log in. */
const TOLERATED_MS = 500;

/**
 * If Blackstart computes or waits for a CPU for more than this in a second, its event loop is the
 * bottleneck, and more clients would not help.
 */
const BUSY_MS = 800;

/** The workloads whose operations Blackstart could not all send. A warm-up does not count. */
export function ratesNotKept(history: History): readonly Gap[] {
  const { header, events } = history;
  const from = events.of('phase').find(({ phase }) => phase === 'chaos')?.t ?? 0;
  return header.workloads.flatMap(({ name, lanes: clientCount }): Gap | [] => {
    const lags = events
      .of('load')
      .flatMap(({ t, workload, lag }) =>
        lag && workload === name && t > from ? { t, ...lag } : [],
      );
    const [worst] = lags.toSorted((one, other) => other.skipped - one.skipped);
    if (!worst || sum(lags, (one) => one.skipped * one.intervalMs) <= TOLERATED_MS) return [];
    const { t, sent, skipped, intervalMs, responseMs } = worst;
    const rate = 1_000 / intervalMs;
    const possible = (1_000 * clientCount) / responseMs;
    // A slow client may send nothing in one second, although its rate is above 0.
    const reached = sent === 0 && possible < rate ? possible : (rate * sent) / (sent + skipped);
    const kept = reached < 1 ? roundRate(reached) : Math.floor(reached);
    const what = `Blackstart could send only ${kept} of ${roundRate(rate)} operations/s of ${name}`;
    const steal = stealAt(t, history);
    if (steal !== undefined)
      return {
        ...inconclusive('rate-not-kept', `${what}, while ${steal}`, { measures: 'queueing' }),
        isOfHost: true,
      };
    const isBusy = events
      .of('harness')
      .some(
        (one) =>
          Math.abs(one.t - t) < 1_000 && (one.computedMs ?? 0) + (one.waitedMs ?? 0) > BUSY_MS,
      );
    if (isBusy || responseMs === 0)
      return {
        ...inconclusive('rate-not-kept', `${what}, because its own process had no CPU time left`, {
          measures: wereAllAnswered(events, name) ? 'stalled' : 'queueing',
        }),
        next: `Lower \`ratePerSecond\` of ${name} below ${kept}, or use a host with faster CPUs.`,
      };
    // The latest responses may have been slower than those of the whole second.
    const eachMs = Math.min(responseMs, (1_000 * clientCount) / kept);
    const needed = Math.ceil(2 * Math.max(clientCount, eachMs / intervalMs));
    return {
      ...inconclusive(
        'rate-not-kept',
        `${what}: it has ${plural(clientCount, 'client')}, and each waits ${formatMs(eachMs)} for a response`,
        { measures: 'queueing' },
      ),
      next: `Give the workload ${name} \`clients: ${needed}\`, or lower \`ratePerSecond\`.`,
    };
  });
}

/**
 * The sentence about CPU steal in the second before or after a time. The load cannot cause steal, so more clients or a
 * longer watch are no remedy.
 */
const stealAt = (t: number, history: History): string | undefined =>
  hostOverloadsOf(history).find(
    ({ taker, from, until }) => taker === 'hypervisor' && from < t + 1_000 && until > t - 1_000,
  )?.because;

const roundRate = (rate: number): number =>
  rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate);

function wereAllAnswered(events: History['events'], name: string): boolean {
  for (const { error } of events.operations(name))
    if (error !== undefined && error.code !== 'NOT_SENT') return false;
  return true;
}

/** The errors with which this host refuses Blackstart a file or a port. */
export const OWN_LIMIT = /\b(EMFILE|ENFILE|EADDRNOTAVAIL|ENOBUFS)\b/;

/** The workloads with an operation that failed for such a reason, and so never reached a server. */
export const ownLimitsReached = ({ header, events }: History): readonly Gap[] =>
  header.workloads.flatMap(({ name }) => {
    for (const { error } of events.operations(name))
      if (error !== undefined && OWN_LIMIT.test(error.code))
        return {
          ...inconclusive(
            'own-limit',
            `this host had no file or port left for a connection of ${name} (${error.code})`,
            { measures: 'stalled' },
          ),
          next: `Lower \`ratePerSecond\` of ${name}, or raise the limit with \`ulimit -n\`.`,
        };
    return [];
  });

/** The systems that have not shown that they can get their redundancy back under load. */
export const recoveriesWithoutLoad = (history: History): readonly Gap[] =>
  history.events
    .of('phase')
    .flatMap(({ unhealthy = [] }) => unhealthy)
    .filter(({ name }) => !isExcepted(name, history.header.mayStayUnhealthy))
    .filter(({ name }) => becameRedundantLate(name, history))
    .map(({ name }) => ({
      ...unmeasured(
        'recovered-without-load',
        `${name.split('/')[0]} got its redundancy back only after the load had stopped`,
      ),
      next: 'Raise `recoverWithinMs` if it was only slow. If this result stays, it cannot catch up under load, which a limit on `rto.redundancy` fails.',
    }));

/** The first outage that began after the run had found the cluster recovered. No client has measured it. */
export function lateOutages(history: History): readonly Gap[] {
  const final = finalPhaseIn(history.events);
  const until = history.events.of('end').at(-1)?.watchedUntil;
  if (final === undefined || until === undefined) return [];
  const { workloads, mayStayUnhealthy = [] } = history.header;
  const rejected = rejectedNodesIn(history).flatMap((one) => [
    nameOf(one),
    `${one.rejectedBy}/redundancy`,
  ]);
  return [
    ...workloads.flatMap((workload) => lastFailures(history, workload, final)),
    // If services had stayed down, Blackstart has started them, which may disturb the others.
    ...(final.down?.length
      ? []
      : [...lateExits(history, final, until), ...lostRedundancy(history, final)]),
  ]
    .filter(({ name }) => !isExcepted(name, [...mayStayUnhealthy, ...rejected]))
    .slice(0, 1)
    .map(({ what, lateAt }): Gap => {
      const because = `an outage began at the end of the run, too late to be measured: ${what}`;
      const steal = lateAt === undefined ? undefined : stealAt(lateAt, history);
      if (steal !== undefined)
        return { ...unmeasured('late-outage', `${because}, while ${steal}`), isOfHost: true };
      return {
        ...unmeasured('late-outage', because),
        next: 'Keep the load running for longer after the recovery, with `timing: { watchMs: 75s }`.',
      };
    });
}

interface LateOutage {
  /** Its name in `mayStayUnhealthy`. */
  readonly name: string;
  readonly what: string;
  /** When an operation was due, if it succeeded late. A slow host can explain only that. */
  readonly lateAt?: number;
}

function lastFailures(
  { header, events }: History,
  { name, system, deadlineMs }: WorkloadFacts,
  final: EventOf<'phase'>,
): readonly LateOutage[] {
  for (const { outcome, due, settledAt } of events.operations(name)) {
    const isGood = outcome === 'ok' && settledAt - due <= deadlineMs;
    if (!isGood && settledAt > final.t - header.stabilityMs)
      return [
        {
          name: `${system}/clients`,
          what: `an operation of ${name} failed or was late at ${formatMs(due)}`,
          ...(outcome === 'ok' && { lateAt: due }),
        },
      ];
  }
  return [];
}

/**
 * The services that failed after the recovery. Exit code 0 does not count: it is a job that its
 * restart policy repeats.
 */
const lateExits = (
  { events }: History,
  final: EventOf<'phase'>,
  until: number,
): readonly LateOutage[] =>
  events
    .of('end')
    .flatMap(({ restarts = [] }) => restarts)
    .filter(({ startedMs, exitCode }) => startedMs >= final.t && exitCode !== 0)
    .filter(({ exitedMs }) => exitedMs <= until)
    .map(({ machine, service, exitedMs }) => ({
      name: `${machine}/${service}`,
      what: `${machine}/${service} exited at ${formatMs(exitedMs)}`,
    }));

/**
 * The systems that lost their redundancy after the recovery. This applies only to a user's
 * deployment, because the final reads of built-in systems stop and move services.
 */
function lostRedundancy(
  { header, events }: History,
  final: EventOf<'phase'>,
): readonly LateOutage[] {
  if (header.finalRestart !== false) return [];
  return [...Map.groupBy(events.of('redundancy'), ({ system }) => system)].flatMap(
    ([system, own]) => {
      const confirmedAt = own.findLast(({ full, provisional }) => full && !provisional)?.t ?? 0;
      let lost: EventOf<'redundancy'> | undefined;
      for (const report of own) {
        lost = report.full && report.t <= confirmedAt ? undefined : (lost ?? report);
        // A large read may delay a few polls.
        if (
          lost &&
          lost.t > final.t - header.stabilityMs &&
          report.t - lost.t >= header.stabilityMs
        )
          return {
            name: `${system}/redundancy`,
            what: `${system} lost its redundancy at ${formatMs(lost.t)} (${lost.detail})`,
          };
      }
      return [];
    },
  );
}
