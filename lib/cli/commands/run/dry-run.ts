import type { Configs } from '../../../configuration/text/with-config.ts';
import { problemsOf } from '../../../core/errors/collect-problems.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { planRun } from '../../../run/plan-run.ts';
import { capabilityChecker } from '../../../run/preflight/capabilities.ts';
import { choicesOf, type VersionFlags } from '../../options/versions.ts';
import { planJson } from './plan-json.ts';
import { planReport } from './plan-report.ts';

export interface DryRunFlags extends VersionFlags {
  readonly seed?: number;
  readonly config: Configs;
  readonly profile?: string;
  readonly json?: true;
  readonly suites?: string;
  readonly reports: string;
}

/** `blackstart run --dry-run`: prints the plan of each run. With `--json` it prints a list. A refused plan is a usage error. */
export async function dryRun(scenarios: readonly Scenario[], flags: DryRunFlags): Promise<void> {
  const { seed, config, profile, suites, reports, json } = flags;
  const checkCapabilities = capabilityChecker(process.env);
  const plans = [];
  for (const scenario of scenarios) {
    plans.push(
      await planRun(scenario, {
        seed,
        config,
        profile,
        suites,
        reports,
        versions: choicesOf(flags),
        checkCapabilities,
      }),
    );
  }
  if (json === true) console.log(JSON.stringify(plans.map(planJson), null, 2));
  else console.log(plans.map(planReport).join('\n\n'));
  const refusals = plans.flatMap(({ refused }) =>
    refused === undefined ? [] : [{ problem: refused }],
  );
  if (refusals.length > 0) throw problemsOf(refusals);
}
