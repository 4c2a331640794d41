import { distinct, sum } from '../../core/lists.ts';
import { nounFor } from '../../core/text/wording.ts';
import type { History } from '../../history/events.ts';
import type { WorkloadFacts } from '../../history/format/header.ts';
import { untriedOwnersIn } from '../../judge/measures/recovery/missed-load.ts';
import {
  affects,
  aimsIn,
  failoversIn,
  heldFaults,
  idleTargetsIn,
} from '../../judge/verdict/fault-reach.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { recoveryWaitOf } from '../../judge/verdict/unhealthy.ts';
import { listed } from '../text/wording.ts';
import { unprovenFaults } from './unproven-faults.ts';

export const PROOFS_TITLE = 'What this run could and could not show';

/**
 * The evidence that a pass could have been a failure, and its gaps. Each line starts
 * with `shown:` or `not shown:`. A run that did not pass has its unproven faults instead.
 */
export function proofLines(report: Report): readonly string[] {
  const { history, verdict } = report;
  const own = history.header.workloads.filter(({ nodes }) => nodes !== undefined);
  if (verdict.kind !== 'pass') return unprovenFaults(history).map((gap) => `not shown: ${gap}`);
  const blindSpots = verdict.gaps
    .filter(({ code }) => code === 'condition')
    .map(({ because }) => `not shown: ${because}`);
  if (own.length === 0) return blindSpots;
  const all = [
    ...dependence(history, own),
    ...targets(history),
    ...durability(report, own),
    ...caches(history, own),
    ...unseenRoles(report),
    ...laterOutages(history),
  ];
  return distinct([
    ...all.flatMap((one) => ('shown' in one ? `shown: ${one.shown}` : [])),
    ...all.flatMap((one) => ('gap' in one ? `not shown: ${one.gap}` : [])),
    ...blindSpots,
  ]);
}

type Line = { readonly shown: string } | { readonly gap: string };

const systemsOf = (workloads: readonly WorkloadFacts[]): readonly string[] =>
  distinct(workloads.map(({ system }) => system));

function dependence({ events }: History, workloads: readonly WorkloadFacts[]): readonly Line[] {
  const checks = events.of('end').at(-1)?.nodesOff ?? [];
  const isChecked = ({ name }: WorkloadFacts): boolean =>
    checks.some((one) => one.workload === name);
  return [...Map.groupBy(workloads, isChecked)].map(([checked, some]) => {
    const names = listed(some.map(({ name }) => name));
    const what = `the ${some.length === 1 ? `load ${names} depends` : `loads ${names} depend`} on the nodes of ${listed(systemsOf(some))}`;
    const count = `${sum(checks, ({ succeeded }) => succeeded)} of ${sum(checks, ({ sent }) => sent)}`;
    return checked
      ? { shown: `${what}; with all of them killed, ${count} operations succeeded` }
      : { gap: `that ${what}; they were not killed under load at the end` };
  });
}

function targets(history: History): readonly Line[] {
  const busy = aimsIn(history).filter(({ carriedLoad }) => carriedLoad);
  const bySystem = [...Map.groupBy(busy, ({ system }) => system)];
  const byFaults = Map.groupBy(bySystem, ([, aims]) => {
    const hits = aims.map(
      ({ fault, machines }) => `${fault.injection.index + 1} (${machines.join(', ')})`,
    );
    return `${nounFor(aims.length, 'fault')} ${listed(hits)}`;
  });
  return [
    ...[...byFaults].map(([faults, systems]) => ({
      shown: `${faults} hit a node that carried the load of ${listed(systems.map(([name]) => name))}`,
    })),
    ...[...idleTargetsIn(history), ...untriedOwnersIn(history).values()].map((gap) => ({ gap })),
    ...distinct(failoversIn(history).flatMap(({ system, busy }) => (busy ? [] : system))).map(
      (system) => ({
        gap: `that a fault hit a node that carried the load of ${system}; its clients cannot tell which node served them`,
      }),
    ),
  ];
}

const caches = ({ header }: History, workloads: readonly WorkloadFacts[]): readonly Line[] =>
  systemsOf(workloads)
    .filter((system) => header.caches?.includes(system))
    .map((system) => ({ gap: `that ${system} keeps its data; it is declared as a cache` }));

const unseenRoles = ({ measurements }: Report): readonly Line[] =>
  measurements
    .flatMap(({ measure, findings }) => (measure.name === 'two-primaries' ? findings : []))
    .filter(({ status }) => status === 'unknown')
    .map(({ subject, harmless = 'its roles are unknown' }) => ({
      gap: `that ${subject.system} always had one primary; ${harmless}`,
    }));

/** A failback or a relapse may come after the load has stopped. */
function laterOutages(history: History): readonly Line[] {
  const controls = history.events.of('injection').filter(({ fault }) => fault === 'none');
  const healed = history.events
    .of('healed')
    .findLast(({ index }) => !controls.some((one) => one.index === index));
  if (healed === undefined) return [];
  const watched = `${Math.round((recoveryWaitOf(history).until - healed.t) / 1_000)} s`;
  return [
    {
      gap: `what happens later than ${watched} after the last fault; to watch longer, set \`timing.watchMs\``,
    },
  ];
}

/** Other nodes still have what one node loses, so only a power cut of all shows that data is flushed. */
function durability(
  { history, measurements }: Report,
  workloads: readonly WorkloadFacts[],
): readonly Line[] {
  const losses = measurements.find(({ measure }) => measure.name === 'lost-writes')?.findings ?? [];
  const stored = workloads.filter(({ name }) =>
    losses.some(({ subject, notApplicable }) => subject.workload === name && !notApplicable),
  );
  const cuts = heldFaults(history).filter(({ injection }) => injection.fault === 'power-cycle');
  const isCut = ({ nodes = [] }: WorkloadFacts): boolean =>
    cuts.some((fault) => nodes.every((node) => affects(fault, node)));
  return [...Map.groupBy(stored, isCut)].map(([cut, some]) => {
    const systems = systemsOf(some);
    const [has, its] = systems.length === 1 ? ['has', 'its'] : ['have', 'their'];
    return cut
      ? {
          shown: `all nodes of ${listed(systems)} lost power, and wrote their data nowhere but to their disks`,
        }
      : {
          gap: `that ${listed(systems)} ${has} ${its} data on disk; no fault cut the power of all ${its} nodes`,
        };
  });
}
