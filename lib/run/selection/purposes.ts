import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../core/package-folder.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { loadScenarios, scenariosOfSuite } from './suites.ts';

/** What a built-in scenario is for. */
export interface Purpose {
  /** It tests a product, is a fixture of the gate, or tests Blackstart itself. */
  readonly purpose: 'product' | 'gate' | 'self-test';
  /** The measures on which it must fail, because it demonstrates a failure. Empty for other scenarios. */
  readonly expectedToFail: readonly string[];
}

/** Generated from the tests of the suites, which the package does not contain. */
export const EXPECTED_FAILURES: string = join(packageFolder, 'fixtures', 'expected-failures.json');

/** Returns a function that gives `expectedToFail` for the name of a built-in scenario. */
export function expectedFailures(): (scenario: string) => readonly string[] {
  const failures: Record<string, readonly string[]> = JSON.parse(
    readFileSync(EXPECTED_FAILURES, 'utf8'),
  );
  return (scenario) => failures[scenario] ?? [];
}

/** The purpose of each built-in scenario. A user's scenario has none, even if it has the same name. */
export async function builtInPurposes(): Promise<ReadonlyMap<Scenario, Purpose>> {
  const failuresOf = expectedFailures();
  const ofGate = await scenariosOfSuite('gate');
  const ofLedger = await scenariosOfSuite('ledger');
  return new Map(
    (await loadScenarios()).map((scenario): [Scenario, Purpose] => [
      scenario,
      {
        purpose: ofGate.includes(scenario)
          ? 'gate'
          : ofLedger.includes(scenario)
            ? 'self-test'
            : 'product',
        expectedToFail: failuresOf(scenario.name),
      },
    ]),
  );
}
