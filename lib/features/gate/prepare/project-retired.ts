import { aliasesOf, pathOf } from '../../../core/deployment/plan.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { deploymentIn } from '../../../platforms/index.ts';

/** Whether a list of retired services has this one, which is `machine/service` or `service`. */
export const isRetired = (retired: readonly string[], name: string): boolean =>
  [name, name.slice(name.indexOf('/') + 1)].some((one) => retired.includes(plain(one)));

const plain = (name: string): string => name.replace(/\.service$/, '');

interface RetiredOptions {
  /** The candidate's `gate.retired`. */
  readonly declared: readonly string[];
  /** The patterns of `--accept`. One that is the exact name of a service retires it too. */
  readonly accept: readonly string[];
  readonly baselines: readonly Scenario[];
  readonly candidates: readonly Scenario[];
}

/**
 * The services that the change may stop for good, as `service` or `machine/service`.
 *
 * @throws UsageError if the candidate declares one that it still expects to run
 */
export function retiredServices(options: RetiredOptions): readonly string[] {
  const { declared, accept, baselines, candidates } = options;
  const isKept = (name: string) => servicesNamed(name, candidates).length > 0;
  const kept = declared.find(isKept);
  if (kept !== undefined) {
    throw new UsageError(
      `${PROJECT_FILE}: gate.retired: expected a service that is gone, found ${kept}, which the topology still has`,
      {
        hint: 'Remove it from the Compose file, or from `units` and `nodes`. If it is back in use, remove it from `retired`.',
      },
    );
  }
  const named = accept.filter(
    (one) => one !== 'shared' && /^\w[\w.@:/-]*$/.test(one) && !isKept(one),
  );
  const all = [...declared, ...named].flatMap((one) => [
    plain(one),
    ...servicesNamed(one, baselines),
  ]);
  return [...new Set(all)];
}

/** A name may stand for several replicas, or for a unit on a group of hosts. */
const servicesNamed = (name: string, scenarios: readonly Scenario[]): readonly string[] =>
  scenarios
    .flatMap(({ topology }) => deploymentIn(topology).plan.containers)
    .filter((one) => [one.id, one.service, pathOf(one), ...aliasesOf(one)].includes(plain(name)))
    .map(pathOf);
