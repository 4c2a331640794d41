import { relative } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { userLocationOf } from '../../core/errors/source-location.ts';
import type { ServicePlan, Topology } from '../../core/model/topology.ts';
import { folder, folders } from '../../core/schema/folder.ts';
import { type Builder, recipe } from '../../core/schema/recipe.ts';
import { addProduct } from '../index.ts';
import { checkDefinition, pathOf } from './check-definition.ts';
import type { ProductDefinition } from './definition.ts';
import { withErrorContext } from './error-context.ts';
import { promiseOf } from './guarantees.ts';
import { lineBasedFiles } from './parse.ts';
import { costOfPrimary } from './predict.ts';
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
