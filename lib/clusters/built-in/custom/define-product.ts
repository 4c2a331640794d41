import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { userLocationOf } from '../../../core/errors/stack-traces.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { keysAt } from '../../../core/schema/path.ts';
import { type Builder, recipe } from '../../../core/schema/recipe.ts';
import { nearest } from '../../../core/text/suggest.ts';
import { between, movesOnOneMachine } from '../../../faults/moves.ts';
import type { FileKind } from '../../../model/product/file-kind.ts';
import { type Costs, costOfLeader } from '../../../model/product/loss.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedConfig,
  type ParsedSetting,
} from '../../../model/product/parsed-setting.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import type { ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { dataModels } from '../../../workloads/index.ts';
import { configTexts } from '../../config-files/read.ts';
import { addProduct } from '../index.ts';
import type { ProductDefinition, Survival } from './definition.ts';
import { withErrorContext } from './error-context.ts';
import { systemOf } from './system.ts';

const optionsSchema = z.strictObject({
  nodes: z.int().min(1).max(9).exactOptional().describe('Machines, each with one node.'),
  config: folder.optional().describe('Folder with your configuration files.'),
  overlays: folders.exactOptional().describe('Folders whose files override those of config.'),
});

/** The topology options of a custom product. Scenario files use the same: `etcd: { nodes: 5 }`. */
export interface OwnOptions {
  /** The number of machines, 1 to 9, each with one node. The default comes from the definition. */
  readonly nodes?: number;
  /** A folder of configuration files in place of the definition's own. */
  readonly config?: string | undefined;
  /** Folders whose files override those, in order. */
  readonly overlays?: readonly string[];
}

/**
 * Registers a custom product. Returns a function that builds its topology for suites, as in
 * `etcd({ nodes: 5 })`. Scenario files and commands can then refer to the product by name.
 *
 * @throws UsageError if the definition is invalid (all errors are listed), or if its name is taken
 */
export function defineProduct(given: ProductDefinition): Builder<OwnOptions, Topology> {
  checkDefinition(given);
  const definition = withErrorContext(given);
  const { name, config, failover, survives } = definition;
  const topology = recipe({
    word: name,
    options: optionsSchema,
    make: (options) => topologyOf(definition, options),
  });
  addProduct({
    name,
    topology,
    definedAt: userLocationOf(new Error(name)),
    ...(config === undefined ? {} : { files: [lineBasedFiles(name)] }),
    ...(failover === undefined ? {} : { costs: { of: costOfPrimary(failover) } }),
    ...(survives === undefined
      ? { promiseLacks: lacksSurvives(name) }
      : { promise: promiseOf(topology, survives) }),
  });
  return topology;
}

const lacksSurvives = (name: string): string =>
  `the definition of ${name} has no 'survives'. It defines the load on ${name} while a search injects faults into one machine after another (workloads), and the assertions that must still hold (expect)`;

function topologyOf(
  definition: ProductDefinition,
  { nodes = definition.nodes ?? 3, config, overlays = [] }: OwnOptions,
): Topology {
  const { name } = definition;
  const own = definition.config;
  if (own === undefined && (config !== undefined || overlays.length > 0)) {
    throw new UsageError(`${name} config: expected none, because its definition has no config`, {
      hint: `Give defineProduct the folder of ${name}'s files, and their path in its image.`,
    });
  }
  const base = config ?? (own && pathOf(own.folder));
  const plan = planOf(definition, base, overlays);
  return {
    name,
    settings: {
      nodes,
      ...(base === undefined ? {} : { config: [base, ...overlays].map(fromHere).join(' + ') }),
    },
    machines: Array.from({ length: nodes }, (_, index) => ({
      name: `${name}-${index + 1}`,
      services: [plan],
    })),
    systems: [systemOf(definition)],
  };
}

function planOf(
  definition: ProductDefinition,
  folderOfFiles: string | undefined,
  overlays: readonly string[],
): ServicePlan {
  const { name, image, port, data = [], memoryMiB = 256, config } = definition;
  return {
    name,
    system: name,
    image: pathOf(image),
    port,
    data,
    memoryMiB,
    environment: definition.environment ?? (() => ({})),
    arguments: definition.arguments ?? (() => []),
    ...(config === undefined || folderOfFiles === undefined
      ? {}
      : { config: { folder: folderOfFiles, overlays, target: config.target } }),
  };
}

/** The path relative to the current folder. */
const fromHere = (path: string): string => relative(process.cwd(), path) || '.';

/** Predicts the outage after the loss of the primary. A graceful shutdown may cause none. */
const costOfPrimary =
  (failover: NonNullable<ProductDefinition['failover']>): Costs['of'] =>
  (loss, { topology, layers }) => {
    if (loss.role === 'replica') return undefined;
    const hasFiles = topology.machines.some(({ services }) =>
      services.some(({ config }) => config !== undefined),
    );
    const settings = (hasFiles ? [layers()].flat() : []).flatMap(
      (folder) => readLines(configTexts(folder)).settings,
    );
    const { knob, minMs, maxMs } = failover((name) => lastOf(settings, name)?.value);
    const least = loss.how === 'leaves' ? 0 : minMs;
    const parts = [{ part: 'decided', knob, minMs: least, maxMs } as const];
    return costOfLeader('the primary', loss, { minMs: least, maxMs, parts });
  };

const moves = new Map(movesOnOneMachine(between(1, 12)).map((move) => [move.kind, move]));

/** The product's guarantee: a minority of the machines may fail, by these faults. */
const promiseOf = (
  topology: () => Topology,
  { workloads, expect, faults = [...moves.keys()] }: Survival,
): ProductPromise => ({
  usual: () => ({ topology: topology(), workloads }),
  moves: faults.map((kind) => {
    const move = moves.get(kind);
    if (move !== undefined) return move;
    throw new UsageError(
      `survives: expected faults of ${[...moves.keys()].join(', ')}, found '${kind}'`,
      { hint: 'Other faults can only be used in hand-written schedules.' },
    );
  }),
  expect,
  without: [],
});

/**
 * The file kind for a product without its own parser. Each line is a setting: `name = value`,
 * `name: value` or `name value`. `#` begins a comment; after a value it must follow whitespace and
 * be outside quotes.
 */
const lineBasedFiles = (product: string): FileKind => ({
  program: product,
  read: readLines,
  inFolder: /./,
  // No name pattern identifies these files. Put them in a folder named after the product.
  alone: /^(?!)/,
  signature: /^(?!)/,
  owned: () => undefined,
});

const readLines = (texts: ConfigTexts): ParsedConfig => ({
  settings: [...texts].flatMap(([file, text]) =>
    text.split(/\r?\n/).flatMap((line, index) => settingIn(line, { file, line: index + 1 })),
  ),
  notUnderstood: [],
});

function settingIn(line: string, place: { file: string; line: number }): readonly ParsedSetting[] {
  const [, name, value = ''] =
    /^\s*([^\s#=:]+)\s*[=:\s]?\s*((?:(["']).*?\3|.*?))(?:\s+#.*|\s*)$/.exec(line) ?? [];
  if (name === undefined) return [];
  return [{ ...place, section: '', written: name, name, value: unquoted(value) }];
}

const unquoted = (text: string): string => /^(["'])(.*)\1$/.exec(text)?.[2] ?? text;

const functionSchema = z.custom<unknown>((value) => typeof value === 'function', {
  error: ({ input }) =>
    `expected a function, found ${input === undefined ? 'nothing' : typeof input}`,
});

const expecting = (expected: string) => ({
  error: ({ input }: { readonly input?: unknown }) =>
    `expected ${expected}, found ${input === undefined ? 'nothing' : JSON.stringify(input)}`,
});

const pathOrUrl = z.union([z.string(), z.instanceof(URL)], expecting('a path or a URL'));

const pathOf = (where: string | URL): string =>
  where instanceof URL ? fileURLToPath(where) : resolve(where);

const clientSchema = z.strictObject({
  execute: functionSchema,
  prepare: functionSchema.optional(),
  readAll: functionSchema.optional(),
});

const dataModelError = ({
  code,
  keys,
}: {
  readonly code: string;
  readonly keys?: unknown;
}): string =>
  code !== 'unrecognized_keys'
    ? 'expected an object with a client for each data model'
    : `expected a data model (${dataModels.join(', ')}), found ${String(keys)}`;

/** The keys are documented in definition.ts. */
const schema = z.strictObject({
  name: z
    .string()
    .regex(/^[a-z][a-z0-9-]*$/, expecting("a name of lower-case letters, digits and '-'")),
  image: pathOrUrl.refine((where) => existsSync(join(pathOf(where), 'Dockerfile')), {
    error: ({ input }) => `expected a folder with a Dockerfile, found none in ${String(input)}`,
  }),
  port: z.int(expecting('a port')).min(1, expecting('a port')).max(65_535, expecting('a port')),
  nodes: z.literal([1, 2, 3, 4, 5, 6, 7, 8, 9], expecting('a number from 1 to 9')).optional(),
  config: z
    .strictObject({
      folder: pathOrUrl.refine((where) => existsSync(pathOf(where)), {
        error: ({ input }) => `expected a folder, found nothing at ${String(input)}`,
      }),
      target: z.string(),
    })
    .optional(),
  data: z
    .array(z.string().regex(/^\/[^:]+$/, expecting('the absolute path of a folder in the image')))
    .readonly()
    .optional(),
  arguments: functionSchema.optional(),
  environment: functionSchema.optional(),
  memoryMiB: z.number(expecting('a number')).positive(expecting('more than 0')).optional(),
  poll: functionSchema,
  redundancy: functionSchema.optional(),
  dataModels: z.strictObject(
    Object.fromEntries(dataModels.map((model) => [model, clientSchema.optional()])),
    { error: dataModelError },
  ),
  failover: functionSchema.optional(),
  survives: z
    .strictObject({
      workloads: z.array(z.looseObject({}), expecting('a list of workloads')).nonempty(),
      expect: z.array(z.looseObject({}), expecting('a list of assertions')),
      faults: z.array(z.string(), expecting('names of faults')).optional(),
    })
    .optional(),
});

/**
 * Validates the argument of `defineProduct`, because the command line loads TypeScript without type
 * checking. Reports all errors at once.
 */
function checkDefinition(definition: ProductDefinition): void {
  const { success, error } = schema.safeParse(definition);
  if (success) return;
  const problems = error.issues.map((issue) => {
    const { path, message } = issue;
    return `${path.length === 0 ? '' : `${path.join('.')}: `}${message}${suggestionFor(issue)}`;
  });
  const name = typeof definition.name === 'string' ? ` ${definition.name}` : '';
  throw new UsageError(`product${name}: ${problems.join(`\nproduct${name}: `)}`, {
    hint: `See ${join(packageFolder, 'examples', 'etcd')} for a documented example.`,
  });
}

/** Suggests valid keys for unknown ones. */
function suggestionFor(issue: z.core.$ZodIssue): string {
  if (issue.code !== 'unrecognized_keys') return '';
  const known = keysAt(schema, issue.path.map(String));
  const suggested = issue.keys.flatMap((key) => nearest(key, known) ?? []);
  return suggested.length === 0 ? '' : `; did you mean ${suggested.join(', ')}?`;
}
