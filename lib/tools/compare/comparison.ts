import { basename, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { topologies } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import { duration } from '../../core/schema/duration.ts';
import { file, relativeTo } from '../../core/schema/folder.ts';
import type { Path } from '../../core/schema/path.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { documentOf } from '../../scenario/files/document-of.ts';
import { bareDurations } from '../../scenario/files/problems/bare-durations.ts';
import { schemaProblems } from '../../scenario/files/problems/from-schema.ts';
import type { Problem } from '../../scenario/files/problems/problem.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { make, scenarioOf } from '../../scenario/files/scenario-of.ts';
import { isFileReference } from '../../scenario/files/several-scenarios.ts';
import {
  type ScenarioDocument,
  type ScheduleEntry,
  scheduleEntrySchema,
} from '../../scenario/files/syntax/document.ts';
import { chosen, namedSchema } from '../../scenario/files/syntax/named.ts';
import { targetEntryOf, targetOf } from '../../scenario/files/syntax/target.ts';
import { readYamlFile } from '../../scenario/files/yaml-file.ts';
import { workloads } from '../../workloads/index.ts';

/** The same load and faults on several topologies. */
export interface Comparison {
  readonly title: string;
  readonly candidates: readonly Candidate[];
}

/** One topology of a comparison, with a scenario for each of its runs. */
export interface Candidate {
  readonly name: string;
  /** As many writes as its clients can send, without a fault. */
  readonly baseline: Scenario;
  readonly faults: readonly { readonly name: string; readonly scenario: Scenario }[];
}

export const scenariosOf = ({ candidates }: Pick<Comparison, 'candidates'>): readonly Scenario[] =>
  candidates.flatMap(({ baseline, faults }) => [
    baseline,
    ...faults.map(({ scenario }) => scenario),
  ]);

const BUILT_IN = 'databases';
const hint = 'docs/guides/compare.md shows a complete file.';

/** How long the load runs for the throughput, and a rate that no cluster on one host reaches. */
const BASELINE = { lastsMs: 5_000, ratePerSecond: 100_000 };

const named = <Value extends z.ZodType>(what: string, value: Value) =>
  z
    .record(
      z.string().regex(/^[a-z][a-z0-9-]*$/, {
        error: "expected a name of lower-case letters, digits and '-'",
      }),
      value,
    )
    .refine((all) => Object.keys(all).length > 0, { error: `expected at least one ${what}` });

const candidateSchema = () =>
  z
    .strictObject({
      topology: namedSchema('topology', topologies).optional(),
      from: file.optional(),
      on: z.string().optional(),
      service: z.string().optional(),
    })
    .refine(({ topology, from }) => (topology === undefined) !== (from === undefined), {
      error: 'expected either topology or from',
    });

const comparisonSchema = () =>
  z.strictObject({
    title: z.string().min(1),
    topologies: named('topology', candidateSchema()),
    workload: namedSchema('workload', workloads),
    faults: named(
      'fault',
      z.strictObject({
        schedule: z
          .array(scheduleEntrySchema)
          .refine(({ length }) => length === 1, { error: 'expected one fault in each column' }),
        recoverWithinMs: duration.optional(),
      }),
    ),
  });

type Document = z.output<ReturnType<typeof comparisonSchema>>;

/**
 * Reads the built-in comparison or a comparison file. Several files are scenario files, whose topologies
 * are compared. What is not given is taken from the built-in comparison.
 *
 * @throws UsageError with the file and line of each problem
 */
export function readComparison(references: readonly string[]): Comparison {
  const builtIn = join(fixtureFolder('comparisons'), `${BUILT_IN}.yaml`);
  const [first = BUILT_IN, ...more] = references;
  const wrong = references.find((one) => !isFileReference(one));
  if (wrong !== undefined && (wrong !== BUILT_IN || more.length > 0)) {
    throw new UsageError(
      `expected '${BUILT_IN}', a comparison file, or several scenario files, found '${wrong}'`,
      { hint },
    );
  }
  const path = first === BUILT_IN || more.length > 0 ? builtIn : first;
  const kind = { what: 'a comparison file', hint };
  const { value, refuse } = readYamlFile(path, kind);
  const { workload, faults } = Object(readYamlFile(builtIn, kind).value);
  const given = { title: basename(path), workload, faults, ...Object(value) };
  if (more.length > 0) {
    Object.assign(given, { title: references.join(', '), topologies: ofFiles(references) });
  }
  const problems: Problem[] = [...bareDurations(comparisonSchema(), given)];
  const comparison = relativeTo(dirname(resolve(path)), () => {
    const { data, error } = comparisonSchema().safeParse(given);
    if (data === undefined) throw refuse(schemaProblems(comparisonSchema(), given, error.issues));
    const candidates = Object.keys(data.topologies).flatMap((name) =>
      candidateOf(name, data, problems),
    );
    return { title: data.title, candidates };
  });
  if (problems.length > 0) throw refuse(problems);
  return comparison;
}

/** Names each file after itself, or after its folder if the files have the same name. */
function ofFiles(paths: readonly string[]): Record<string, { readonly from: string }> {
  for (const path of paths) readScenario(path);
  const areAlike = new Set(paths.map((path) => basename(path))).size < paths.length;
  const names = paths.map((path) =>
    (areAlike ? basename(dirname(resolve(path))) : basename(path).replace(/\.\w+$/, ''))
      .toLowerCase()
      .replaceAll(/[^a-z0-9]+/g, '-')
      .replace(/^(?![a-z])/, 'at-'),
  );
  const areUnique = new Set(names).size === names.length;
  return Object.fromEntries(
    paths.map((path, index) => [
      areUnique ? names[index] : `${names[index]}-${index + 1}`,
      { from: resolve(path) },
    ]),
  );
}

/** Returns nothing if the candidate has problems, which it adds to `problems`. */
function candidateOf(name: string, document: Document, problems: Problem[]): readonly Candidate[] {
  const entry = document.topologies[name] ?? {};
  const at: Path = ['topologies', name];
  const { topology, setup } =
    entry.topology === undefined ? partsOf(entry.from ?? '') : { ...entry, setup: undefined };
  const built = make(topology ?? '', topologies, [...at, 'topology'], (...all) =>
    problems.push(...all),
  );
  const load = make(document.workload, workloads, ['workload'], (...all) => problems.push(...all));
  if (topology === undefined || built === undefined || load === undefined) return [];
  const on = entry.on ?? built.systems.find((one) => load.vocabulary in one.dataModels)?.name;
  if (on === undefined) {
    const message = `expected a topology that supports the workload ${load.vocabulary}, found ${built.name}`;
    problems.push({ path: at, message });
    return [];
  }
  const services = built.machines.flatMap((one) => one.services.map((service) => service.name));
  if (entry.service !== undefined && !services.includes(entry.service)) {
    const message = `expected one of ${[...new Set(services)].join(', ')}, found '${entry.service}'`;
    problems.push({ path: [...at, 'service'], message });
    return [];
  }
  const { recipe, given } = chosen(document.workload, workloads);
  const build = (run: string, rest: Run, options: object, path: Path): readonly Scenario[] => {
    const scenario = scenarioOf({
      name: `${name}-${run}`,
      title: `${name}: ${run}`,
      topology,
      setup,
      ...rest,
      workloads: [{ [recipe.word]: { ...given, on, ...options } }],
      schedule: rest.schedule.map((one) => aimedAt(one, on, entry.service)),
      expect: ['nothing-lost'],
    });
    if ('name' in scenario) return [scenario];
    problems.push(
      ...scenario.map(({ path: inner, message }) => ({
        path: inner[0] === 'schedule' ? [...path, ...inner] : at,
        message: `for ${name}: ${message}`,
      })),
    );
    return [];
  };
  const [baseline] = build(
    'no-fault',
    {
      schedule: [
        {
          at: 0,
          jitterMs: 0,
          fault: { none: { lasts: BASELINE.lastsMs } },
          target: { role: 'any' },
        },
      ],
    },
    { closedLoop: true, ratePerSecond: BASELINE.ratePerSecond },
    at,
  );
  const faults = Object.entries(document.faults).flatMap(([fault, { schedule, ...timing }]) =>
    build(fault, { schedule, timing }, {}, ['faults', fault]).map((scenario) => ({
      name: fault,
      scenario,
    })),
  );
  return baseline === undefined ? [] : [{ name, baseline, faults }];
}

type Run = Pick<ScenarioDocument, 'schedule' | 'timing'>;

function partsOf(path: string): Partial<Pick<ScenarioDocument, 'topology' | 'setup'>> {
  const document = documentOf(readScenario(path));
  if ('because' in document) throw new UsageError(`${path}: ${document.because}`, { hint });
  return document;
}

/** Makes a target that chooses by role use the roles of this system, and only this service. */
function aimedAt(entry: ScheduleEntry, system: string, service: string | undefined): ScheduleEntry {
  const target = targetOf(entry.target ?? 'all');
  if (target.selection.select !== 'role') return entry;
  const narrower = { system, ...(service !== undefined && { service }), ...target };
  return { ...entry, target: targetEntryOf(narrower) };
}

/**
 * The part of a comparison with these topologies or faults.
 *
 * @throws UsageError if a name is neither
 */
export function narrowed({ title, candidates }: Comparison, names: readonly string[]): Comparison {
  const [rows, columns] = [candidates, candidates[0]?.faults ?? []].map((all) =>
    all.map(({ name }) => name),
  ) as [string[], string[]];
  const wrong = names.find((name) => ![...rows, ...columns].includes(name));
  if (wrong !== undefined) {
    throw new UsageError(`--only: expected the name of a topology or a fault, found '${wrong}'`, {
      hint: `The topologies are ${rows.join(', ')}. The faults are ${columns.join(', ')}.`,
    });
  }
  const isKept = (all: readonly string[]) => (one: { readonly name: string }) =>
    names.includes(one.name) || !all.some((name) => names.includes(name));
  return {
    title,
    candidates: candidates
      .filter(isKept(rows))
      .map((candidate) => ({ ...candidate, faults: candidate.faults.filter(isKept(columns)) })),
  };
}
