import { UsageError } from '../../core/errors/errors.ts';
import { historyOf } from '../../core/history/event-log.ts';
import type { Assertion } from '../../core/history/format/assertion.ts';
import type { Header, WorkloadFacts } from '../../core/history/format/header.ts';
import type { HistoryEvent } from '../../core/history/history.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Measure } from '../../core/verdict/measure.ts';
import { measures } from '../../judge/measures/index.ts';
import { headerOf } from '../phases/header.ts';
import { dataModelOf } from '../phases/load/data-model.ts';

/**
 * Rejects, before anything starts, assertions that need a final read from a system that does not
 * support one. No run could pass them.
 */
export function checkFinalReads(scenario: Scenario): void {
  const { workloads, topology } = scenario;
  const header = headerOf(scenario, { run: 'plan', seed: 0, startedAt: 0, versions: {} });
  for (const workload of workloads) {
    const { name, system, vocabulary: dataModel } = workload;
    if (dataModelOf(workload, topology.systems).readAll !== undefined) continue;
    const facts = header.workloads.find((one) => one.name === name);
    const measure = facts && measureOfReads(facts, header);
    if (measure === undefined) continue;
    throw new UsageError(
      `${measure.name} of ${name} cannot be measured: it needs a final read of each node, and ${system} has no dataModels.${dataModel}.readAll`,
      {
        hint: `Add readAll to the definition of ${system}, or remove the assertion on ${measure.name} for ${name}.`,
      },
    );
  }
}

/**
 * The first asserted measure that is unknown for a workload without final reads, and known with
 * them.
 */
function measureOfReads(workload: WorkloadFacts, header: Header): Measure | undefined {
  const alone = { ...header, workloads: [workload] };
  const unread = historyOf(alone, [injection]);
  const read = historyOf(alone, [injection, ...emptyReads(workload)]);
  const isUnknown = ({ of }: Measure, history: typeof read) =>
    of(history).some(({ status }) => status === 'unknown');
  return measures.find(
    (measure) =>
      header.expect.some((one) => one.measure === measure.name && isAbout(one, workload)) &&
      isUnknown(measure, unread) &&
      !isUnknown(measure, read),
  );
}

const isAbout = ({ workload, system }: Assertion, { name }: WorkloadFacts): boolean =>
  system === undefined && (workload === undefined || workload === name);

/** Some measures report only on injected faults. */
const injection: HistoryEvent = { t: 0, type: 'injected', index: 0, uncertaintyMs: 0, proofs: [] };

const emptyReads = ({ name, machines = [] }: WorkloadFacts): readonly HistoryEvent[] =>
  (['live', 'restarted'] as const).flatMap((pass) =>
    machines.map((machine) => ({
      t: 0,
      type: 'final-read',
      workload: name,
      machine,
      pass,
      elements: [],
    })),
  );
