import { join } from 'node:path';
import { EXAMPLES, setUpCompose } from '../../lib/cli/testing/compose-examples.ts';
import { silent } from '../../lib/core/async/progress.ts';
import { type ProjectImages, projectImages } from '../../lib/platforms/compose/cluster/images.ts';
import { runCompose } from '../../lib/platforms/compose/cluster/program.ts';
import { prepare } from '../../lib/platforms/compose/platform.ts';
import type { ComposePlan } from '../../lib/platforms/compose/project/plan.ts';
import { composePlanOf } from '../../lib/platforms/compose/project/plan.ts';
import { helperRun } from '../../lib/platforms/docker/api/labels.ts';
import { removeRun } from '../../lib/platforms/docker/cleanup/leftovers.ts';
import type { Ready } from '../../lib/platforms/docker/setup/set-up.ts';
import { readScenario } from '../../lib/scenario/files/read-scenario.ts';
import { timingTable } from './tables.ts';
import { elapsed, timed } from './timing.ts';

const PROJECTS: readonly string[] = ['galera', 'redis'];
const ROUNDS = 3;
const AT_MOST_TIMES = 1.5;

/** The time until every container of an example is healthy: on our machines, and with plain Compose. */
export async function composeStarts(note: (what: string) => void): Promise<string> {
  const ready = await setUpCompose();
  const lines: string[] = [];
  for (const name of PROJECTS) {
    note(`the Compose project ${name}`);
    const { topology } = readScenario(join(EXAMPLES, name, 'blackstart.yaml'));
    const plan = composePlanOf(topology);
    if (plan === undefined) throw new RangeError(`${name} is no Compose project`);
    const images = await projectImages(plan, { ...ready, progress: silent });
    const prepared = await prepare(topology, { ...ready, env: process.env, progress: silent });
    const platform = prepared.open({ keep: 'no' });
    const ours = await timed(ROUNDS, async () => {
      await using cleanUp = new AsyncDisposableStack();
      const needs = new Set(['network-rules', 'disks', 'faulty-disks'] as const);
      const options = {
        run: helperRun('bench').run,
        progress: silent,
        needs,
        onLog: () => undefined,
      };
      return await elapsed(
        async () => void cleanUp.use(await platform.provision(topology, options)),
      );
    });
    const plain = await timed(ROUNDS, () => plainUp(plan, images, ready));
    const times = ours.medianMs / plain.medianMs;
    lines.push(
      timingTable([
        { what: `${name}, on machines that can lose power`, timing: ours },
        { what: `${name}, docker compose up --wait`, timing: plain },
      ]),
      `${name} takes ${times.toFixed(2)} times as long; the target of ${AT_MOST_TIMES} is ${times <= AT_MOST_TIMES ? 'met' : 'missed'}.`,
    );
  }
  return lines.join('\n');
}

/** The project gets our labels, so that it is cleaned up, and no route out. */
async function plainUp(
  plan: ComposePlan,
  images: ProjectImages,
  { docker }: Ready,
): Promise<number> {
  const { run, labels } = helperRun('bench');
  const { services, volumes } = plan.project;
  const project = {
    services: Object.fromEntries(
      Object.entries(services).map(([name, { build: _, ...service }]) => [
        name,
        { ...service, labels, image: images.get(name)?.id },
      ]),
    ),
    volumes: Object.fromEntries(Object.keys(volumes).map((name) => [name, { labels }])),
    networks: { default: { internal: true, labels } },
  };
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(() => removeRun(docker, run));
  return await elapsed(async () => {
    const failure = await runCompose(['up', '--wait'], {
      plan,
      project,
      name: `blackstart-${run}`,
    });
    if (failure !== undefined) throw new Error(failure);
  });
}
