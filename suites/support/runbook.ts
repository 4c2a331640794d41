import { join } from 'node:path';
import { fixtureFolder, readScenario, type Scenario } from '../../lib/index.ts';

/** A scenario file of docs/runbooks, as a built-in scenario that is run by its name. */
export function runbook(name: string): Scenario {
  const { file: _, ...scenario } = readScenario(
    join(fixtureFolder('..'), 'docs', 'runbooks', `${name}.yaml`),
  );
  return scenario;
}
