import { join } from 'node:path';
import { settingsIn } from '../by-hand/plain-words.ts';
import { UsageError } from '../core/errors.ts';
import { packageFolder } from '../core/package-folder.ts';
import { type Progress, silent } from '../core/progress.ts';
import { dockerPlatform } from '../engine/docker-platform.ts';
import { setUp } from '../engine/set-up.ts';
import { topologyInWords } from '../scenarios/in-words.ts';
import { type Named, nameOf } from '../scenarios/named.ts';
import { productNamed, products } from '../systems/index.ts';
import { LEDGER } from '../systems/ledger/index.ts';
import { processorClaims, processorTable } from './processor-table.ts';
import { MEASURING_MS, type ProcessorTime, processorTime } from './processor-time.ts';

const every = (): readonly string[] =>
  products.flatMap(({ name, standsIn }) => (standsIn === undefined ? name : []));

/** Settings for topologies that have required options. */
const settings: Readonly<Record<string, object>> = { [LEDGER]: { flush: 'before' } };

/** A topology as a scenario file would name it. The product's name is accepted too. */
function inWords(name: string, told: object): Named {
  const product = productNamed(name);
  if (product?.standsIn !== undefined) {
    throw new UsageError(`${name} cannot run on its own`, {
      hint: `It is measured as part of another topology: npm run bench -- processors ${product.standsIn}`,
    });
  }
  const word = product?.topology.recipe.word ?? name;
  return nameOf(word, { ...settings[word], ...told });
}

export interface ProcessorReportOptions {
  /** Topology names as in scenario files; empty selects all. A `setting=value` applies to each. */
  readonly chosen: readonly string[];
  readonly note: Progress;
}

/** Forms each cluster in turn, and reports the CPU usage of its services. */
export async function processorReport({ chosen, note }: ProcessorReportOptions): Promise<string> {
  const names = chosen.filter((word) => !word.includes('='));
  const told = settingsIn(chosen.filter((word) => word.includes('=')));
  const topologies = (names.length === 0 ? every() : names).map((name) => inWords(name, told));
  const services = topologies
    .flatMap((topology) => topologyInWords(topology).machines)
    .flatMap((machine) => machine.services);
  const ready = await setUp({
    images: [...new Set(['machine', ...services.map(({ image }) => image)])],
    folder: join(packageFolder, 'images'),
    env: process.env,
    progress: silent,
  });
  const platform = dockerPlatform({ ...ready, keep: 'no' });
  const measured: ProcessorTime[] = [];
  for (const topology of topologies) {
    const { name } = topologyInWords(topology);
    note(`forming ${name}; then ${MEASURING_MS / 1_000} s of measuring, under load and idle`);
    measured.push(await processorTime({ docker: ready.docker, platform, topology, note }));
  }
  return [
    'CPU usage of formed clusters, in percent of one core:',
    processorTable(measured),
    ...processorClaims(measured),
  ].join('\n');
}
