import { UsageError } from '../../../core/errors/errors.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import type { PreparedPlatform } from '../../../platforms/docker/driver.ts';
import { preparePlatform } from '../../../platforms/index.ts';
import { setUpFor } from '../../../run/preflight/set-up-docker.ts';
import type { TrialRunOptions } from '../run/trial-runner.ts';
import type { Provision } from './prepared-gate.ts';
import { baselineError } from './project-arms.ts';
import type { ScenarioArms } from './project-scenarios.ts';

/** Builds the images of one version of a project, or provisions its machines. */
export async function prepareVersion(
  { topology }: Scenario,
  { progress = () => {}, confirm, signal }: TrialRunOptions,
): Promise<PreparedPlatform> {
  const surroundings = { env: process.env, progress, confirm, signal };
  const ready = await setUpFor([topology], surroundings);
  return preparePlatform(topology, { ...surroundings, ...ready, isJudged: true });
}

const LONGEST_FAILURE = 1_500;

/** `baseline` is its name in messages. */
export const provisionerOf =
  (arms: readonly ScenarioArms[], baseline: string): Provision =>
  async (arm, options) => {
    const progress: TrialRunOptions['progress'] = (activity, detail) =>
      options.progress?.(`${arm}: ${activity}`, detail);
    try {
      for (const one of arms) {
        const { usage } = await prepareVersion(one[arm], { ...options, progress });
        if (usage !== undefined) options.onUsage?.(usage());
      }
      return undefined;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      if (arm === 'baseline') throw baselineError(baseline, error);
      // A verdict is one line, and the message may end with a journal.
      return shortLine(error.message.replaceAll(/\s*\n\s*/g, ' | '), LONGEST_FAILURE);
    }
  };
