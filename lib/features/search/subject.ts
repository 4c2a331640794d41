import { UsageError } from '../../core/errors/errors.ts';
import type { SurvivalPromise } from '../../core/product/survival-promise.ts';
import { suggestion } from '../../core/text/suggest.ts';
import { namedScenarios } from '../../run/selection/from-arguments.ts';
import { loadScenarios } from '../../run/selection/suites.ts';
import { isProduct, promiseFor, promiseNamed, searchable } from './promises.ts';

/**
 * The guarantee to explore: that of a named topology, or of a scenario's topology and workloads.
 *
 * @throws UsageError that lists the valid names
 */
export async function searchSubject(
  name: string,
  suites: string | undefined,
): Promise<SurvivalPromise> {
  if (isProduct(name)) return promiseNamed(name);
  const isFile = /\.(ya?ml|json)(#.+)?$/.test(name);
  const names = isFile ? [] : (await loadScenarios(suites)).map((one) => one.name);
  const isKnown = isFile || names.includes(name);
  const [scenario] = isKnown ? await namedScenarios([name], suites) : [];
  if (scenario !== undefined) return promiseFor(scenario);
  throw new UsageError(
    `explore: expected a topology (${searchable().join(', ')}), a scenario or its file, found '${name}'; ${suggestion(name, [...searchable(), ...names])}`,
    {
      hint: 'With a scenario from blackstart list, its topology and workloads are used. docs/explore.md lists the guarantees of each topology.',
    },
  );
}
