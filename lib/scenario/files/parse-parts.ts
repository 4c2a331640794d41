import { z } from 'zod';
import { topologies } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { formatPath, type Path } from '../../core/schema/path.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import { isStep } from '../../model/scenario/step.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import type { Workload } from '../../model/scenario/workload.ts';
import { workloads } from '../../workloads/index.ts';
import { workloadProblems } from './problems/cross-checks.ts';
import { schemaProblems } from './problems/from-schema.ts';
import type { Problem } from './problems/problem.ts';
import { ownProductsHint } from './problems/problem.ts';
import { faultAt, make, scenarioOf } from './scenario-of.ts';
import { documentSchema, type ScenarioDocument, scheduleEntrySchema } from './syntax/document.ts';
import { namedSchema } from './syntax/named.ts';

/** The hint for errors in a part of a scenario that is given in scenario file syntax. */
const hint =
  'docs/reference/scenario-settings.md lists every topology, workload and fault with its settings.';

/** Parses a whole scenario from scenario file syntax. */
export function parseScenario(reported: unknown): {
  readonly document: ScenarioDocument;
  readonly scenario: Scenario;
} {
  const document = checked(documentSchema(), reported);
  const scenario = scenarioOf(document);
  if ('name' in scenario) return { document, scenario };
  throw refusal(scenario);
}

const topologySchema = () => z.strictObject({ topology: namedSchema('topology', topologies) });

/** Parses a topology with its settings. */
export function parseTopology(reported: unknown): Topology {
  const { topology: named } = checked(topologySchema(), { topology: reported });
  const problems: Problem[] = [];
  const topology = make(named, topologies, ['topology'], (...found) => problems.push(...found));
  if (topology === undefined) throw refusal(problems);
  return topology;
}

/** Parses a fault or a step with its target, and checks them against a topology. */
export function parseFaultAndTarget(
  reported: Readonly<Record<'fault' | 'target', unknown>>,
  topology: Topology,
): Pick<Injection, 'fault' | 'target'> {
  const { fault, target } = reported;
  const [kind = ''] = typeof fault === 'string' ? [fault] : Object.keys(fault ?? {});
  const entry = { at: 0, [isStep(kind) ? 'step' : 'fault']: fault, target };
  const fields = checked(scheduleEntrySchema, entry);
  const problems: Problem[] = [];
  const injection = faultAt(fields, ['schedule', 0], topology, (...found) =>
    problems.push(...found),
  );
  if (injection === undefined || problems.length > 0) throw refusal(problems);
  return injection;
}

const loadSchema = z.strictObject({ load: namedSchema('workload', workloads) });

/** Parses a workload, and checks that the topology supports it. */
export function parseWorkload(reported: unknown, topology: Topology): Workload {
  const { load } = checked(loadSchema, { load: reported });
  const problems: Problem[] = [];
  const workload = make(load, workloads, ['load'], (...found) => problems.push(...found));
  if (workload !== undefined) problems.push(...workloadProblems(workload, topology, ['load']));
  if (workload === undefined || problems.length > 0) throw refusal(problems);
  return workload;
}

function checked<T>(schema: z.ZodType<T>, reported: unknown): T {
  const result = schema.safeParse(reported);
  if (result.success) return result.data;
  throw refusal(schemaProblems(schema, reported, result.error.issues));
}

const refusal = (problems: readonly Problem[]): UsageError =>
  new UsageError(
    [...new Set(problems.map(({ path, message }) => `${placeOf(path)}${message}`))].join('\n  '),
    { hint: `${hint}${ownProductsHint(problems, process.cwd())}` },
  );

/** Formats a path without the schedule position, which only a file has. */
function placeOf(path: Path): string {
  const place = formatPath(path[0] === 'schedule' ? path.slice(2) : path);
  return place === '' ? '' : `${place}: `;
}
