import { UsageError } from '../../../core/errors/errors.ts';
import { historyOf } from '../../../core/history/event-log.ts';
import type { Assertion } from '../../../core/history/format/assertion.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Workload } from '../../../core/model/workload.ts';
import type { Measure, Subject } from '../../../core/verdict/measure.ts';
import { measures } from '../../../judge/measures/index.ts';
import { headerOf } from '../../../run/phases/header.ts';
import { workloads as recipes } from '../../workloads/index.ts';

/**
 * Rejects an assertion on a measure that its workloads do not produce. No run could pass it. The
 * measures are asked themselves: each reports on the workloads that it knows, even without operations.
 */
export function checkMeasures(scenario: Scenario): void {
  const header = headerOf(scenario, { run: 'plan', seed: 0, startedAt: 0, versions: {} });
  const subjectsOf = ({ of }: Measure, load: readonly Workload[]): readonly Subject[] => {
    const workloads = load.map(
      ({
        name,
        system,
        vocabulary: dataModel,
        settings = {},
        lanes: clientCount,
        deadlineMs,
        timeoutMs,
        ratePerSecond,
      }) => ({
        name,
        system,
        vocabulary: dataModel,
        settings,
        lanes: clientCount,
        deadlineMs,
        timeoutMs,
        intervalMs: 1_000 / ratePerSecond,
      }),
    );
    const history = historyOf({ ...header, workloads }, [
      { t: 0, type: 'injected', index: 0, uncertaintyMs: 0, proofs: [] },
    ]);
    return of(history).flatMap(({ subject }) => (subject.workload === undefined ? [] : [subject]));
  };
  for (const assertion of scenario.expect) {
    const measure = measures.find(({ name }) => name === assertion.measure);
    if (measure === undefined) continue;
    const matching = scenario.workloads.filter(({ name }) => name === (assertion.workload ?? name));
    const [subject] = subjectsOf(measure, matching);
    if (subject !== undefined) {
      assertScope(assertion, subject);
      continue;
    }
    const producers = recipes.filter(({ make }) => subjectsOf(measure, [make({})]).length > 0);
    // Such a measure comes from the polls of the nodes.
    if (producers.length === 0) continue;
    const cache = matching.find(({ system }) => header.caches?.includes(system));
    if (cache !== undefined && subjectsOf(measure, [{ ...cache, system: '' }]).length > 0) {
      throw new UsageError(`${measure.name} is not measured in ${cache.system}, which is a cache`, {
        hint: 'Remove the assertion, or the line `cache: true`.',
      });
    }
    const produced = measures.filter((one) => subjectsOf(one, matching).length > 0);
    const found = matching.length === 0 ? 'none' : namesOf(matching);
    throw new UsageError(
      `${measure.name} cannot be measured: expected a workload that produces it (${producers.map(({ word }) => word).join(', ')}), found ${found}`,
      {
        hint:
          produced.length === 0
            ? 'Add such a workload, or remove the assertion.'
            : `Assert a measure of ${found} instead: ${namesOf(produced)}.`,
      },
    );
  }
}

function assertScope({ measure, blow: faultIndex, system }: Assertion, subject: Subject): void {
  if (faultIndex !== undefined && subject.faultIndex === undefined) {
    throw new UsageError(`${measure} is measured for the whole run, and not for one fault`, {
      hint: 'Remove ofFault from the assertion.',
    });
  }
  if (system !== undefined && subject.system === undefined) {
    throw new UsageError(`${measure} is measured for each workload, and not for a system`, {
      hint: 'Use ofWorkload instead of ofSystem.',
    });
  }
}

const namesOf = (all: readonly { readonly name: string }[]): string =>
  all.map(({ name }) => name).join(', ');
