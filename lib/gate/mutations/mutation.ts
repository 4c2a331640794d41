import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { readText } from '../../clusters/config-files/read.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import { exampleOf } from './example.ts';

/** The categories of changes. Each harmful category fails in a different way. */
const mutationKinds = {
  harmful: [
    'durability off',
    'quorum wrong',
    'no arbitrator',
    'no health check',
    'health check too slow',
    'detection too slow',
    'timeouts inverted',
    'router id',
    'promotion policy',
    'partition handling',
    'not replicated',
    'client',
    'wrong health check',
    'not restarted',
    'rollout',
  ],
  harmless: ['capacity', 'logging', 'tuning', 'timeout', 'name', 'version'],
} as const;

const sentence = z.string().min(10).regex(/\.$/, 'expected a sentence');
const names = z.array(z.string().min(1)).min(1).readonly();

const options = z.record(z.string(), z.unknown());

const shared = {
  $schema: z.string().optional().describe('The location of this file’s schema, for editors.'),
  did: sentence.describe('The change, in one sentence.'),
  source: z
    .string()
    .min(10)
    .describe(
      'The source for the expected effect: the product’s documentation, or a page in docs/.',
    ),
  baseline: z
    .string()
    .nullable()
    .default('hardened')
    .describe(
      'The profile to compare with: a folder in fixtures/profiles, or null for Blackstart’s default files.',
    ),
  system: z.string().describe('The system whose configuration changes, as reports name it.'),
  scenarios: names
    .optional()
    .describe(
      'The scenarios to run under both configurations. `blackstart list` shows their names. By default, the gate chooses them.',
    ),
  topology: z.string().optional().describe('The set of scenarios, as for `gate --topology`.'),
  version: z
    .string()
    .optional()
    .describe('The candidate’s version of the system, with or without a `files` folder.'),
  example: z
    .string()
    .regex(
      /^[\w-]+\/[\w-]+\/changes\/[\w-]+\.patch$/,
      'expected a path such as compose/redis/changes/harmless.patch',
    )
    .optional()
    .describe(
      'A patch in Blackstart’s folder `examples`, instead of a `files` folder. The baseline is the unchanged project.',
    ),
  settings: z
    .strictObject({
      topology: options.optional().describe('Options of the topology.'),
      workloads: z
        .record(z.string(), options)
        .optional()
        .describe('Options of workloads, by workload name.'),
    })
    .optional()
    .describe(
      'Scenario options to change (docs/reference/scenario-settings.md), instead of a `files` folder. Use it for what no product file sets: policies, clients, the number of machines.',
    ),
};

/** A configuration change with a known correct verdict, used to test the gate. */
const mutationSchema = z
  .discriminatedUnion('effect', [
    z.strictObject({
      effect: z.literal('harmful').describe('The gate must fail it.'),
      kind: z.enum(mutationKinds.harmful).describe('The category of the mistake.'),
      costs: sentence.describe('The expected effect, and the reason for it.'),
      setting: z
        .string()
        .optional()
        .describe(
          'For a change that slows recovery: the changed setting, which `advise` should name.',
        ),
      caughtBy: names.describe(
        'Measures from docs/reference/measures.md, or `does not start`, `does not form` or `rollout`. At least one must show the regression.',
      ),
      ...shared,
    }),
    z.strictObject({
      effect: z.literal('harmless').describe('The gate must pass it.'),
      kind: z.enum(mutationKinds.harmless).describe('The category of the change.'),
      costs: sentence.describe('Why the change is harmless.'),
      ...shared,
    }),
  ])
  .meta({ title: 'Blackstart mutation' });

/** The content of a mutation.yaml. */
type MutationManifest = z.output<typeof mutationSchema>;

/** A mutation with its folder, such as one in fixtures/mutations. */
export type Mutation = MutationManifest & {
  /** The name of its folder. */
  readonly name: string;
  readonly folder: string;
};

/** The JSON Schema for editors. */
export const publishedMutationSchema = (): object =>
  z.toJSONSchema(mutationSchema, {
    io: 'input',
    reused: 'inline',
    override: ({ jsonSchema }) => {
      // It comes from TypeScript's `readonly`. To an editor it would mean that the value cannot be
      // edited.
      delete jsonSchema.readOnly;
    },
  });

/** The folder of the bundled mutations. */
const ownMutations = fixtureFolder('mutations');

/** The file in a mutation's folder that describes it. */
const MANIFEST = 'mutation.yaml';

/** Reads every mutation in a folder, sorted by name. Each mutation is a subfolder. */
export function readMutations(folder: string = ownMutations): readonly Mutation[] {
  const folders = existsSync(folder)
    ? readdirSync(folder, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map(({ name }) => join(folder, name))
        .toSorted()
    : [];
  if (folders.length > 0) return folders.map(readMutation);
  throw new UsageError(
    `--mutations: expected folders with a ${MANIFEST}, found none in ${folder}`,
    {
      hint,
    },
  );
}

const hint =
  'See fixtures/mutations for examples, and docs/mutation.schema.json for the allowed keys.';

function readMutation(folder: string): Mutation {
  const path = join(folder, MANIFEST);
  const checked = mutationSchema.safeParse(read(path));
  if (!checked.success) {
    throw new UsageError(`${path}: ${z.prettifyError(checked.error)}`, { hint });
  }
  const mutation = { ...checked.data, name: basename(folder), folder };
  const problem = problemOf(mutation);
  if (problem === undefined) return mutation;
  throw new UsageError(`${path}: ${problem}`, { hint });
}

function problemOf(mutation: Mutation): string | undefined {
  const { settings, example, version, scenarios, topology } = mutation;
  const changes = [settings, example, version ?? existsSync(filesOf(mutation))].filter(Boolean);
  if (changes.length !== 1)
    return `expected one kind of change (settings; an example; or a version, a folder 'files' or both), found ${changes.length}`;
  if (topology !== undefined && (scenarios ?? example) !== undefined)
    return 'expected no topology together with scenarios or an example';
  if (example !== undefined && !existsSync(exampleOf(example).patch))
    return `expected a patch of an example, found no file ${exampleOf(example).patch}`;
  return undefined;
}

/** The folder with a mutation's files. It has the same layout as a gate's candidate. */
export const filesOf = ({ folder }: Pick<Mutation, 'folder'>): string => join(folder, 'files');

function read(path: string): unknown {
  try {
    return parse(readText(path));
  } catch (cause) {
    throw new UsageError(
      `${path}: expected a file that describes a mutation: ${messageOf(cause)}`,
      {
        hint,
        cause,
      },
    );
  }
}
