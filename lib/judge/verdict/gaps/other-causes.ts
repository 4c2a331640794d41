import type { History } from '../../../history/events.ts';
import { finalPhaseIn } from '../../../history/events.ts';
import { runLimitIn } from '../../../history/run-limit.ts';
import { NO_WATCHDOG, WATCHDOG_GAP } from '../../../model/cluster/fencing/cluster-manager.ts';
import { ANY_AMOUNT, type Gap } from '../gap.ts';
import { recoveryWaitOf } from '../unhealthy.ts';
import type { Judgement } from '../verdict.ts';

/**
 * The ways in which a run differs from a real deployment. They may cause a failure, but do not
 * invalidate a pass.
 */
export const otherCausesIn = (history: History): readonly Gap[] => [
  ...confinement(history),
  ...missingFencing(history),
  ...runLimit(history),
  ...guessedLogin(history),
];

const cause = (code: Gap['code'], because: string): Gap => ({
  code,
  because,
  mayHide: 0,
  mayCause: ANY_AMOUNT,
});

const TIMES = { scope: { measures: 'timing' } } as const;

/** An AppArmor profile only denies access, so it may cause a failure, but cannot hide one. */
const confinement = ({ events }: History): readonly Gap[] =>
  events
    .of('phase')
    .flatMap(({ confined = [] }) => confined)
    .slice(0, 1)
    .map(({ profile, service }) =>
      cause(
        'confined',
        `the AppArmor profile ${profile} of this host confined ${service} (\`blackstart doctor\` has the remedy)`,
      ),
    );

/**
 * A cluster that cannot fence does not fail over. That may explain any downtime, but no lost data
 * or split brain. With diskless SBD it may explain those too: the other nodes only wait, and then
 * assume that the node has reset itself.
 */
function missingFencing({ events }: History): readonly Gap[] {
  const found = events.of('phase').find(({ fencingGap }) => fencingGap !== undefined);
  const because = found?.fencingGap ?? exitForSbdIn(events);
  if (because === undefined) return [];
  return [{ ...cause('cannot-fence', because), ...(!found?.assumesWatchdog && TIMES) }];
}

/** A container that has exited cannot be asked for its devices. */
function exitForSbdIn(events: History['events']): string | undefined {
  const down = events.of('phase').flatMap((phase) => phase.down ?? []);
  const isForSbd = ({ machine }: { readonly machine: string }): boolean =>
    events.of('log').some((one) => one.machine === machine && NO_WATCHDOG.test(one.line));
  return down.some(isForSbd) ? WATCHDOG_GAP : undefined;
}

/** The gap for a run that had too little capacity for its load, or lacked an endpoint. */
function runLimit(history: History): readonly Gap[] {
  const because = runLimitIn(history);
  return because === undefined ? [] : [{ ...cause('run-limit', because), ...TIMES }];
}

/** A node that rejects a login may be right to do so, if Blackstart had to guess that login. */
function guessedLogin({ events }: History): readonly Gap[] {
  const { ambiguousLogin, down = [] } = finalPhaseIn(events) ?? {};
  return ambiguousLogin !== undefined && down.length > 0 && down.every(({ isRefused }) => isRefused)
    ? [{ ...cause('guessed-login', ambiguousLogin), ...TIMES }]
    : [];
}

/**
 * The conditions of a pass: what this run cannot show, although its faults and its load seem to
 * cover it.
 */
export const conditionsIn = ({ header, events }: History): readonly Gap[] =>
  [
    ...events
      .of('injection')
      .filter(({ fault, settings }) => fault === 'replace' && settings['address'] === 'same')
      .slice(0, 1)
      .map(
        () =>
          'a replaced machine may have kept its MAC address, so stale ARP entries were not tested',
      ),
    ...header.workloads
      .filter(
        ({ name, vocabulary: dataModel }) =>
          dataModel === 'objects' && events.operations(name).some(({ f }) => f === 'delete'),
      )
      .map(({ name }) => `a later write of ${name} would hide a lost deletion of the same object`),
    // The BMCs take their login from the project, and so they accept a wrong one too.
    ...(header.topology.settings['bmcs'] === undefined
      ? []
      : ['your real BMCs may have other addresses or logins: the run took them from `bmcs`']),
  ].map((because) => ({ ...cause('condition', because), mayCause: 0 }));

/**
 * A cause in the run itself that might explain every failure. The verdict mentions it, but it is
 * too unlikely to make the verdict unknown.
 */
export function ownCauseIn(judgements: readonly Judgement[], history: History): string | undefined {
  const causes = judgements
    .filter(({ verdict }) => verdict === 'fail')
    .map((one) => ownCauseOf(one, history));
  return causes.includes(undefined) ? undefined : causes[0];
}

function ownCauseOf({ measure, finding }: Judgement, history: History): string | undefined {
  if (measure.kind !== 'timing') return undefined;
  const { header, events } = history;
  const system = header.workloads.find(({ name }) => name === finding.subject.workload)?.system;
  const hasChecks = events
    .of('steadiness')
    .some(({ healthy }) => healthy?.includes(`${system}/tokens`));
  // The token checks begin once the cluster is healthy again.
  const checkedFrom = recoveryWaitOf(history).from + header.stabilityMs;
  if (hasChecks && finding.outages?.some(({ from, isCounted }) => isCounted && from > checkedFrom))
    return "the token checks share the servers' workers, and may have caused the last outage";
  return finalPhaseIn(events)?.notes?.[0];
}
