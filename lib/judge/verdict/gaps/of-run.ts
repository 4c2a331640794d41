import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { EventOf } from '../../../history/history.ts';
import { entryName, isStep } from '../../../model/scenario/step.ts';
import { bypassedNodes } from '../bypassed-nodes.ts';
import { nameOf, rejectedNodesIn } from '../down-nodes.ts';
import { type Gap, inconclusive, type Scope, unmeasured } from '../gap.ts';
import { type BusyHost, busyHostIn } from '../host-overload.ts';
import { missedWrites, whyNotFilled, whyNotMissed } from '../stored-data.ts';
import { recoveryWaitOf } from '../unhealthy.ts';
import { lateOutages, ownLimitsReached, ratesNotKept, recoveriesWithoutLoad } from './of-load.ts';
import { conditionsIn, otherCausesIn } from './other-causes.ts';

/** All that a run could not show. The gaps of single findings are in of-finding.ts. */
export function gapsOf(history: History): readonly Gap[] {
  // A skipped run needs no reason other than the one for skipping it.
  if (history.events.of('end').some(({ outcome }) => outcome === 'skipped')) return [];
  const refused = history.events.of('filled').flatMap((fill) => whyNotFilled(fill) ?? []);
  return [
    ...otherCausesIn(history),
    ...(refused.length > 0
      ? refused.map((because) => inconclusive('not-filled', because))
      : missingEvidence(history)),
    ...conditionsIn(history),
  ];
}

const missingEvidence = (history: History): readonly Gap[] => [
  ...incompleteness(history).map((because) => inconclusive('incomplete', because)),
  ...definitionErrors(history).map((because) => inconclusive('wrong-definition', because)),
  // The writes that such a workload has lost may never have reached this cluster, so this gap
  // covers all its measures.
  ...[...bypassedNodes(history)].map(([workload, because]) => ({
    ...inconclusive('bypassed', because),
    scope: { workload },
  })),
  ...unsteadiness(history),
  ...unprovenFaults(history),
  ...unprovenFences(history),
  ...lateWrites(history),
  ...ownLimitsReached(history),
  ...ratesNotKept(history),
  ...recoveriesWithoutLoad(history).map((gap) =>
    dueTo(busyHostIn(history, recoveryWaitOf(history)), gap),
  ),
  ...lateOutages(history),
  ...unclearRejections(history),
];

const dueTo = (busy: BusyHost | undefined, gap: Gap): Gap =>
  busy === undefined
    ? gap
    : { ...gap, because: `${busy.because}. So ${gap.because}`, next: busy.hint, isOfHost: true };

/**
 * The gap for a fault that was not injected, or not into all its targets, because an earlier fault
 * had left the cluster down. It does not excuse the failure of any other fault.
 */
const notInjected = ({ because, next }: Pick<Gap, 'because' | 'next'>, fault: Scope): Gap => ({
  ...inconclusive('not-injected', because, fault),
  ...(next !== undefined && { next }),
});

function incompleteness({ events, damage }: History): string[] {
  if (damage !== undefined) return [`the history is damaged: ${damage}`];
  if (events.of('end').length > 0) return [];
  return ['the history is truncated: it has no end event'];
}

function unsteadiness(history: History): Gap[] {
  const checks = history.events.of('steadiness');
  const first = checks.find(({ index }) => index === undefined);
  const never = inconclusive(
    'unsteady',
    'the cluster never reached a steady state before the first fault',
  );
  return [
    ...(first === undefined ? [never] : []),
    ...checks.filter(({ steady }) => !steady).map((check) => unsteady(history, check)),
  ];
}

/**
 * The reason for a wait for the steady state that timed out. Host overload during the wait is named
 * first, unless the servers have refused the load.
 */
function unsteady(history: History, check: EventOf<'steadiness'>): Gap {
  const { index, step, detail, stoppedBy } = check;
  if (index !== undefined && (stoppedBy !== undefined || check.missedEvent)) {
    const name = entryName(history.header.schedule[index]?.fault ?? '', index);
    if (check.missedEvent)
      return {
        ...inconclusive('no-event', `${name} was skipped, because ${detail}`, {
          faultIndex: index,
        }),
        next: 'Only an event after the entry is due counts. Compare the event with the logs and the history of this run. Then correct it, make the entry due earlier, or raise `withinMs` of the event.',
      };
    return notInjected(
      { because: `${name} was skipped, because ${detail}` },
      { faultIndex: index },
    );
  }
  const because =
    index === undefined
      ? `the cluster was not steady before the fault: ${detail}`
      : `${entryName('', index, step)} was not injected, because the cluster had not recovered from the earlier faults: ${detail}`;
  const wait = { from: waitedFrom(history, check), until: check.t };
  const busy = refusedLoadIn(history) ? undefined : busyHostIn(history, wait);
  const { isOfHost, ...gap } = dueTo(busy, inconclusive('unsteady', because));
  if (isOfHost && allWorkedIn(history, wait)) return { ...gap, isOfHost };
  if (index === undefined) return gap;
  return notInjected(gap, { faultIndex: index, ...(step !== undefined && { step }) });
}

/** The error codes of operations that timed out or got no answer from a server. */
const UNANSWERED =
  /^(NOT_SENT|NO_ANSWER|NOT_DONE|UNKNOWN|ECONN\w+|EPIPE|HTTP_(408|50[234]))$|TIME/i;

/** Whether a workload never succeeded, and mostly got an error from its server. A slow host does not explain that. */
export const refusedLoadIn = ({ header, events }: History): boolean =>
  header.workloads.some(({ name }) => {
    let lead = 0;
    for (const { outcome, error } of events.operations(name)) {
      if (outcome === 'ok') return false;
      lead += error === undefined || UNANSWERED.test(error.code) ? -1 : 1;
    }
    return lead > 0;
  });

/** When the wait began: at the start of the load, or at the latest injection or heal. */
function waitedFrom({ events }: History, { t, index }: EventOf<'steadiness'>): number {
  const begun =
    index === undefined
      ? events.of('phase').filter(({ phase }) => phase === 'steady')
      : [...events.of('injected'), ...events.of('healed')];
  return Math.max(0, ...begun.filter((event) => event.t <= t).map((event) => event.t));
}

/**
 * Whether every workload had a successful operation, and every system had full redundancy, at some
 * time during a wait. An overloaded host makes that less frequent. If it never happens, the cluster
 * is broken regardless of the host.
 */
function allWorkedIn(
  { header, events }: History,
  { from, until }: { readonly from: number; readonly until: number },
): boolean {
  const checks = events.of('redundancy').filter(({ t }) => t >= from && t <= until);
  const systems = new Set(header.workloads.map(({ system }) => system));
  for (const { system } of checks) systems.add(system);
  const wereWhole = [...systems].every((system) =>
    checks.some((check) => check.system === system && check.full),
  );
  return wereWhole && header.workloads.every(({ name }) => wasAnswered(events, name, from, until));
}

function wasAnswered(
  events: History['events'],
  name: string,
  from: number,
  until: number,
): boolean {
  for (const { outcome, settledAt } of events.operations(name)) {
    if (outcome === 'ok' && settledAt >= from && settledAt <= until) return true;
  }
  return false;
}

function unprovenFaults(history: History): Gap[] {
  const { header, events } = history;
  const injections = events.of('injection');
  const injected = events.of('injected');
  const healed = events.of('healed');
  const withheld = events.of('steadiness').filter(({ steady }) => !steady);
  // If the cluster was never steady, no fault is injected. Report that once, not twice for each
  // fault.
  const noneInjected = withheld.some(({ index }) => index === undefined) && injections.length === 0;
  if (noneInjected && injected.length === 0) return [];
  return header.schedule.flatMap(({ fault, target }, index) => {
    if (withheld.some((wait) => wait.index === index && wait.step === undefined)) return [];
    const named = `${entryName(fault, index)} (${fault} on ${target})`;
    const steps = [injected, healed, injections].flatMap((all) =>
      all.filter((event) => event.index === index).map(({ step }) => step),
    );
    const met = steps.length === 0 ? [undefined] : [...new Set(steps)];
    return met.flatMap((step) => {
      const injection = step === undefined ? named : `${named}, step ${step + 1}`;
      const own = (event: Pick<Proven, 'index' | 'step'>) =>
        event.index === index && event.step === step;
      const [from, until] = [injections.find(own)?.t, healed.find(own)?.t];
      const busy = () =>
        from === undefined || until === undefined
          ? undefined
          : busyHostIn(history, { from, until });
      const [begin, end] = isStep(fault) ? ['start', 'result'] : ['injection', 'healing'];
      const ofFault = proofFailures(`${injection}: ${begin} not proven`, injected.find(own), busy);
      const ofHealing = proofFailures(`${injection}: ${end} not proven`, healed.find(own));
      const down = targetsDown(injections.find(own), injected.find(own), injected);
      if (down === undefined) return [...ofFault, ...ofHealing];
      const mark = (gap: Gap): Gap =>
        notInjected(gap, { faultIndex: index, ...(step !== undefined && { step }) });
      // If no target was up, nothing was injected, which also explains a missing proof of healing.
      return [
        ...ofFault.map(mark),
        ...(until === undefined && down === 'all' ? ofHealing.map(mark) : ofHealing),
      ];
    });
  });
}

/** Whether `all` or `some` targets of a fault were down when it was due, after an earlier fault that is proven. */
function targetsDown(
  fault: EventOf<'injection'> | undefined,
  injection: EventOf<'injected'> | undefined,
  injections: readonly EventOf<'injected'>[],
): 'all' | 'some' | undefined {
  if (fault === undefined) return undefined;
  if (!injections.some(({ t, proofs }) => t < fault.t && proofs.every(({ holds }) => holds)))
    return;
  if (fault.machines.length === 0) return 'all';
  const proofs = injection?.proofs ?? [];
  const failed = proofs.filter(({ holds }) => !holds);
  if (failed.length === 0 || failed.some(({ alreadyDown }) => alreadyDown !== true)) return;
  return failed.length === proofs.length ? 'all' : 'some';
}

/**
 * A node with a damaged file may stay down, but only because of that file. Another cause is possible
 * if it went down after another fault, or if a later fault may have met it during its start.
 */
function unclearRejections(history: History): Gap[] {
  const entries = history.events
    .of('injection')
    .filter(({ fault, machines }) => machines.length > 0 && fault !== 'wait' && fault !== 'none');
  return rejectedNodesIn(history).flatMap((node) => {
    const hits = ({ machines }: EventOf<'injection'>): boolean => machines.includes(node.machine);
    const other = [
      ...entries.filter(({ t }) => t <= node.sinceMs).slice(-1),
      ...entries.filter((one) => one.t > node.sinceMs && hits(one) && !isStep(one.fault)),
    ].find((one) => one.fault !== 'file-damage' || !hits(one));
    if (other === undefined) return [];
    const name = `${entryName(other.fault, other.index, other.step)} (${other.fault})`;
    return {
      ...unmeasured(
        'unclear-rejection',
        `${nameOf(node)} stays down, either because of its damaged file, which is allowed, or because of ${name}`,
      ),
      next: 'Run the scenario without `file-damage`, and test the damage in a scenario in which it is the last fault.',
    };
  });
}

const lateWrites = (history: History): Gap[] =>
  missedWrites(history)
    .filter(({ isCovered }) => !isCovered)
    .map((one) => notInjected({ because: whyNotMissed(one) }, { faultIndex: one.write.index }));

const unprovenFences = ({ events }: History): Gap[] =>
  events
    .of('fence')
    .flatMap((fence) =>
      proofFailures(`switching ${fence.machine} ${fence.power} not proven`, fence),
    );

type Proven = EventOf<'injected'> | EventOf<'healed'>;

/**
 * `busy` reports host overload during the fault. Overload explains only proofs that failed for
 * being too slow.
 */
function proofFailures(
  complaint: string,
  event: Pick<Proven, 'proofs'> | undefined,
  busy: () => BusyHost | undefined = () => undefined,
): Gap[] {
  if (event === undefined) return [inconclusive('unproven', `${complaint}: it did not happen`)];
  if (event.proofs.length === 0)
    return [inconclusive('unproven', `${complaint}: no check was recorded`)];
  return event.proofs
    .filter(({ holds }) => !holds)
    .map(({ statement, observed, tooSlow }) => {
      const because = `${complaint}: expected that ${statement}, observed: ${observed}`;
      return dueTo(tooSlow === true ? busy() : undefined, inconclusive('unproven', because));
    });
}

/**
 * Reports operations that failed because of a mistake in the product definition, not in the system.
 * Their outcome is unknown. Returns one sentence per workload, with the first mistake.
 */
const definitionErrors = ({ header, events }: History): readonly string[] =>
  header.workloads.flatMap((workload) => mistakesIn(workload, events));

function mistakesIn({ name }: WorkloadFacts, events: History['events']): readonly string[] {
  let first: string | undefined;
  let count = 0;
  for (const { error } of events.operations(name)) {
    if (error?.code !== 'USAGE') continue;
    first ??= error.message;
    count += 1;
  }
  if (first === undefined) return [];
  const operations = count === 1 ? 'one operation' : `${count} operations`;
  return [`${first}. So the outcome of ${operations} of ${name} is unknown`];
}
