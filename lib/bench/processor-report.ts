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

/** Of topologies that a name alone does not make. */
const settings: Readonly<Record<string, object>> = { [LEDGER]: { flush: 'before' } };

/** In the words of files of scenarios; a topology may be called as its product is, too. */
function inWords(name: string, told: object): Named {
  const product = productNamed(name);
  if (product?.standsIn !== undefined) {
    throw new UsageError(`${name} does not stand by itself`, {
      hint: `It is measured as a part of another: npm run bench -- processors ${product.standsIn}`,
    });
  }
  const word = product?.topology.recipe.word ?? name;
  return nameOf(word, { ...settings[word], ...told });
}

export interface ProcessorReportOptions {
  /** Topologies by the names that files of scenarios have for them; none are all. `setting=value` is for each. */
  readonly chosen: readonly string[];
  readonly note: Progress;
}

/** Forms one cluster after another, and says which services take how much of the processors. */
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
    'What formed clusters take of the processors, in percent of one core:',
    processorTable(measured),
    ...processorClaims(measured),
  ].join('\n');
}
