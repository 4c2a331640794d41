import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { faultsAndSteps } from '../../scenario/faults/index.ts';
import { checkMeasures } from '../../scenario/files/problems/check-measures.ts';
import { checkSchedule, checkSetup } from '../phases/chaos/check-schedule.ts';
import { checkWorkloads } from '../phases/load/data-model.ts';
import { checkLoadChanges } from '../phases/load/planned-changes.ts';
import { checkFinalReads } from './check-final-reads.ts';
import { checkMembers } from './check-members.ts';
import { checkMissedServers } from './check-missed-servers.ts';
import { checkTargets } from './check-targets.ts';
import { checkWaivers } from './check-waivers.ts';
import { checkDataSize } from './data-size.ts';
import { checkPlaybooks } from './playbooks.ts';

/** Rejects a scenario whose workloads or faults cannot work on its topology. */
export function checkScenario(scenario: Scenario): void {
  checkWorkloads(scenario);
  checkFinalReads(scenario);
  checkSetup(scenario, faultsAndSteps);
  checkSchedule(scenario, faultsAndSteps);
  checkLoadChanges(scenario);
  checkPlaybooks(scenario);
  checkMembers(scenario);
  checkTargets(scenario);
  checkMissedServers(scenario);
  checkDataSize(scenario);
  checkWaivers(scenario);
}

/**
 * Why `blackstart run` refuses a scenario. That includes an assertion that nothing measures. Other
 * commands accept one, because they compare figures or leave workloads out.
 */
export function refusalOf(scenario: Scenario): UsageError | undefined {
  try {
    checkScenario(scenario);
    checkMeasures(scenario);
    return undefined;
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}
