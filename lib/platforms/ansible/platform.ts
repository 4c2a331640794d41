import { rmSync } from 'node:fs';
import { OWN_IMAGE } from '../../core/cluster/image-name.ts';
import type { PlatformPlan } from '../../core/cluster/platform-plan.ts';
import { codeOf, HarnessError } from '../../core/errors/errors.ts';
import type { Topology } from '../../core/model/topology.ts';
import { digest } from '../../core/text/digest.ts';
import type { Environment } from '../docker/api/endpoint.ts';
import { helperRun } from '../docker/api/labels.ts';
import { diskStoreMedium } from '../docker/disks/store.ts';
import { type BuildCluster, type Building, dockerPlatform } from '../docker/docker-platform.ts';
import type { PreparedPlatform, PrepareOptions } from '../docker/driver.ts';
import { imageDigest } from '../docker/images/digest.ts';
import { ensureOwnImage } from '../docker/images/own-image.ts';
import { probeCapabilities, reasonToSkip } from '../docker/setup/capabilities.ts';
import { controllerImage } from './controller/image.ts';
import { startGuests } from './machines/start-guests.ts';
import type { AnsiblePlan } from './plan.ts';
import { answersFolder } from './project/answers.ts';
import { IMAGE_NAMES } from './project/images.ts';
import { cached, clearCache, removeUnfinished } from './provisioning/cache.ts';
import { inputsDigest } from './provisioning/digest.ts';
import { readEntry, readStart, writeEntry, writeStart } from './provisioning/entry.ts';
import { provision } from './provisioning/provision.ts';
import { noteOn, restore, UnusableClones } from './provisioning/restore.ts';
import { playbookPart } from './provisioning/step.ts';
import { hostImages } from './surroundings/host-images.ts';
import { clusterOf } from './units/cluster.ts';

/** Provisions the machines of a user's inventory, unless the cache has their disks. */
export async function prepare(
  topology: Topology,
  options: PrepareOptions,
): Promise<PreparedPlatform> {
  const plan = ansiblePlan(topology.platform);
  const names = [...new Set(plan.hosts.map(({ image }) => image))];
  const tags = names
    .filter((name) => name.startsWith(OWN_IMAGE))
    .map((name) => name.slice(OWN_IMAGE.length));
  const images = ['machine', 'ansible', ...names].flatMap((name) => options.images.get(name) ?? []);
  for (const tag of tags) {
    await ensureOwnImage(tag, { ...options, builtInNames: IMAGE_NAMES });
    images.push(imageDigest(await options.docker.getImage(tag).inspect()));
  }
  if (plan.provisioner.controller !== undefined) {
    const builtIn = options.images.get('ansible') ?? '';
    const image = await controllerImage(plan.provisioner, { ...options, builtIn });
    images.push(imageDigest(image));
    tags.push(...image.RepoTags);
  }
  images.push(...[...(await hostImages(options.docker, plan.provisioner.containerImages))].flat());
  const entry = await cached(
    inputsDigest(plan, images),
    (to) => provisionInto(to, topology, options),
    options,
  );
  return {
    tags,
    open: (how) => {
      const platform = dockerPlatform({ ...options, ...how }, clusterFrom(entry, options));
      return {
        ...platform,
        provision: (...args) =>
          platform.provision(...args).catch((error: unknown) => {
            if (!(error instanceof UnusableClones)) throw error;
            writeStart(entry, error.start);
            return platform.provision(...args);
          }),
      };
    },
  };
}

export function clean(env: Environment, { cache }: { readonly cache: 'keep' | 'clear' }): void {
  removeUnfinished(env);
  if (cache === 'keep') return;
  clearCache(env);
  rmSync(answersFolder(), { recursive: true, force: true });
}

async function provisionInto(
  folder: string,
  topology: Topology,
  options: PrepareOptions,
): Promise<void> {
  const { docker, images, env, progress, signal } = options;
  // The gate, `prepare` and `up` come here without the check that skips a run.
  const offered = await probeCapabilities(docker, images.get('machine') ?? '', {
    without: env['BLACKSTART_WITHOUT'],
  });
  const lack = reasonToSkip(new Set(topology.needs), offered);
  if (lack !== undefined) throw new HarnessError('CAPABILITY', lack.message, { hint: lack.hint });
  const platform = dockerPlatform(
    { ...options, keep: 'no', diskStore: diskStoreMedium(env), subnet: env['BLACKSTART_SUBNET'] },
    async (building, cleanUp) => {
      const booted = await boot(building, { env }, cleanUp);
      writeEntry(folder, await provision(booted));
      progress('saving the provisioned disks');
      await booted.save(folder);
      return { machines: [], clients: booted.networks.clients };
    },
  );
  const { run } = helperRun('provision');
  await using _ = await platform.provision(topology, {
    run,
    progress,
    signal,
    needs: new Set(['disks']),
    onLog: () => undefined,
  });
}

const clusterFrom =
  (entry: string, { env, revisions }: PrepareOptions): BuildCluster =>
  async (building, cleanUp) => {
    const [saved, known] = [readEntry(entry), readStart(entry)];
    const clones = {
      from: entry,
      firstBoot: new Map(saved.state.machines.map((one) => [one.machine, one])),
    };
    const booted = await boot(
      building,
      { env, ...(known.way !== 'image' && clones) },
      cleanUp,
    ).catch((error: unknown) => {
      const hangs = known.way !== 'image' && codeOf(error) === 'TIMEOUT';
      throw hangs ? new UnusableClones(['their boot did not end']) : error;
    });
    const { start, running, notes, written, filesRead } = await restore(booted, saved, known);
    if (start.way !== known.way) writeStart(entry, start);
    return {
      ...(await clusterOf({ ...booted, running: new Map(running) }, cleanUp)),
      notes: [...notes, ...noteOn(start)],
      playbook: playbookPart(booted, {
        written,
        filesRead,
        revisionOf: (key) => ansiblePlan(revisions?.get(key)),
      }),
    };
  };

interface BootOptions extends Pick<Parameters<typeof startGuests>[0], 'from' | 'firstBoot'> {
  readonly env: Environment;
}

async function boot(
  building: Building,
  { env, ...clones }: BootOptions,
  cleanUp: AsyncDisposableStack,
) {
  const common = { ...building, env, plan: ansiblePlan(building.topology.platform) };
  const started = await startGuests(
    {
      ...common,
      ...clones,
      cachedRoot: (key, make) => cached(`root-${digest(key)}`, make, common),
    },
    cleanUp,
  );
  return { ...common, ...started };
}

export function ansiblePlan(plan: PlatformPlan | undefined): AnsiblePlan {
  if (plan?.name !== 'ansible') throw new RangeError('expected the plan of an inventory');
  return plan as AnsiblePlan;
}
