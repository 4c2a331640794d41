import { profileVersions, withProfile } from '../clusters/config-files/profiles.ts';
import type { Configs } from '../clusters/config-files/with-config.ts';
import { translatedIn, withOperatorsFiles } from '../configuration/apply/user-files.ts';
import { awaitedTimers } from '../configuration/predict/periodic-timers.ts';
import { overlayWarnings } from '../configuration/warnings/host-specific-overlays.ts';
import type { Progress } from '../core/async/progress.ts';
import { HarnessError, UsageError } from '../core/errors/errors.ts';
import { isMasked, unmaskedPath } from '../core/user-files/unmasked-copies.ts';
import { faultsAndSteps } from '../faults/index.ts';
import type { Capability } from '../model/cluster/capability.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import type { Topology } from '../model/scenario/topology.ts';
import { platformPlanOf } from '../model/scenario/topology.ts';
import type { Environment } from '../platforms/docker/api/endpoint.ts';
import { removeAbandonedRuns } from '../platforms/docker/cleanup/leftovers.ts';
import { type DiskStoreMedium, diskStoreMedium } from '../platforms/docker/disks/store.ts';
import { wantsDisks } from '../platforms/docker/docker-platform.ts';
import type { PreparedPlatform } from '../platforms/docker/driver.ts';
import { measureHost } from '../platforms/docker/host/capacity.ts';
import {
  type Capabilities,
  probeCapabilities,
  reasonToSkip,
  type Skipped,
} from '../platforms/docker/setup/capabilities.ts';
import { type Confirm, ensureDocker } from '../platforms/docker/setup/ensure-docker.ts';
import { assess, gatherFacts, type Needs, needsOf } from '../platforms/docker/setup/preflight.ts';
import type { Ready, SetUpOptions } from '../platforms/docker/setup/set-up.ts';
import { preparePlatform } from '../platforms/index.ts';
import { capabilitiesFor } from './phases/chaos/check-schedule.ts';
import { checkDiskFaults } from './preflight/check-disk-faults.ts';
import { checkScenario } from './preflight/check-scenario.ts';
import { CPU_SHORTAGE_REMEDY, hasKnownNeeds, shortageOf } from './preflight/cpu-needs.ts';
import { needsWithData, SMALLER_DATA } from './preflight/data-size.ts';
import { checkPlaybooks, withAppliedRevisions } from './preflight/playbooks.ts';
import { productVersions } from './preflight/product-versions.ts';
import { setUpFor } from './preflight/set-up-docker.ts';
import { unappliedSettings } from './preflight/unapplied-settings.ts';
import { healAttached } from './recording/heal-attached.ts';
import { journalFolder, removeDeadJournals } from './recording/journal-file.ts';
import {
  upgradesIn,
  type VersionChoices,
  withUpgrades,
  withVersions,
} from './selection/with-versions.ts';

export interface PrepareOptions {
  /** Folders of configuration files by system, on top of those that the scenario names. */
  readonly config?: Configs | undefined;
  /** A folder of fixtures/profiles. It replaces the scenario's own profile, if there is one. */
  readonly profile?: string | undefined;
  /** Versions of its products, instead of those of the topology and the profile. */
  readonly versions?: VersionChoices | undefined;
  readonly env?: Environment;
  readonly progress?: Progress;
  /** Receives warnings that the user must see before the verdict. The default is `progress`. */
  readonly note?: Progress;
  /** Asks the user before Docker is installed. Undefined if the session is not interactive. */
  readonly confirm?: Confirm | undefined;
  readonly signal?: AbortSignal | undefined;
  /**
   * For an interactive cluster, whose faults are not known in advance: the capabilities to provide
   * if this host has them. By default, the schedule determines them, and a host that lacks one
   * skips the run.
   */
  readonly offer?: ReadonlySet<Capability> | undefined;
  /** Records the renames in the services' data as `file` events, if the platform has disks. */
  readonly recordsRenames?: boolean | undefined;
  /** Resumes a failed provisioning from its saved disks, if there are any. */
  readonly continues?: true | undefined;
  /** For a gate's candidate: see `PlatformDriver.release`. */
  readonly releasedOver?: string | undefined;
}

/** A run that is ready to start. Nothing has been started or recorded yet. */
export interface PreparedRun
  extends Pick<PrepareOptions, 'profile' | 'versions' | 'continues' | 'recordsRenames'> {
  readonly config: Configs;
  /** The scenario as it was requested. */
  readonly wanted: Scenario;
  /** The scenario with the profile and the user's configuration applied. */
  readonly scenario: Scenario;
  readonly ready: Omit<Ready, 'base'>;
  /** Undefined if the run is skipped. */
  readonly platform?: PreparedPlatform | undefined;
  readonly medium: DiskStoreMedium;
  /** The capabilities that the machines should have. `offered` lists those that this host lacks. */
  readonly needs: ReadonlySet<Capability>;
  readonly offered: Capabilities;
  /** Why this host cannot run it. Undefined if it can. */
  readonly skipped: Skipped | undefined;
}

/**
 * Checks for usage errors first. Then it sets up Docker, removes leftovers of earlier runs, and checks the host.
 * Only then does it build images. The kernel is checked as soon as the machine image exists.
 */
export async function prepareRun(
  wanted: Scenario,
  {
    config = {},
    profile,
    versions,
    env = process.env,
    progress = () => undefined,
    note = progress,
    confirm,
    signal,
    offer,
    recordsRenames,
    continues,
    releasedOver,
  }: PrepareOptions = {},
): Promise<PreparedRun> {
  assertHasSecrets(wanted);
  const scenario = withAppliedRevisions(configured(wanted, { config, profile, versions }));
  for (const line of translatedIn(scenario.topology.settings)) note(line);
  for (const warning of [...overlayWarnings(wanted), ...unappliedSettings(scenario.topology)])
    note(warning.replace(':\n  ', ': ').replaceAll('\n  ', '; ').replace('\n', '. '));
  checkScenario(scenario);
  checkDiskFaults(scenario);
  awaitedTimers(scenario);
  const needs = new Set([...(offer ?? []), ...capabilitiesFor(scenario, faultsAndSteps)]);
  if (recordsRenames && platformPlanOf(scenario.topology).parts.has.includes('disk'))
    needs.add('disks');
  const medium = diskStoreMedium(env);
  const surroundings = { env, progress, confirm, signal };
  const docker = await prepareHost(scenario, wantsDisks(needs) ? medium : 'disk', surroundings);
  let offered = everything;
  const skipReason = (): Skipped | undefined =>
    offer === undefined ? reasonToSkip(needs, offered) : undefined;
  const built = await setUpFor([scenario.topology], {
    ...surroundings,
    needsOthers: async (machine) => {
      const without = env['BLACKSTART_WITHOUT'];
      if (needs.size > 0) offered = await probeCapabilities(docker, machine, { without });
      return skipReason() === undefined;
    },
  });
  const skipped = skipReason();
  if (skipped === undefined) await warnOfCpuShortage(scenario.topology, note);
  const { ready = built, platform } = skipped
    ? {}
    : await prepareProducts(scenario, built, { ...surroundings, continues, releasedOver });
  return {
    wanted: withVersions(wanted, versions),
    scenario,
    config,
    profile,
    versions,
    continues,
    recordsRenames,
    ready,
    medium,
    needs,
    offered,
    skipped,
    platform,
  };
}

/** Refuses a saved scenario whose secrets are masked. A step with `***` as its password would look like a failure of the product. */
export function assertHasSecrets({ file = '' }: Scenario): void {
  if (!isMasked(unmaskedPath(file))) return;
  throw new UsageError(`${file}: expected a scenario with its secrets, found them masked`, {
    hint: 'Run the original scenario. Or replace each *** in this file, and delete its first line.',
  });
}

/** A scenario with the versions, the profile and the user's configuration applied. */
export function configured(
  wanted: Scenario,
  { config = {}, profile, versions }: Pick<PrepareOptions, 'config' | 'profile' | 'versions'>,
): Scenario {
  const versioned = withVersions(withVersions(wanted, profileVersions(profile)), versions);
  return withUpgrades(
    withOperatorsFiles(profile === undefined ? versioned : withProfile(versioned, profile), config),
  );
}

type Surroundings = Omit<SetUpOptions, 'images' | 'folder'>;

/** Refuses a host that cannot run a topology, before anything is built. */
async function prepareHost(
  scenario: Scenario,
  medium: DiskStoreMedium,
  surroundings: Surroundings,
): Promise<Ready['docker']> {
  const { topology } = scenario;
  const { env, progress } = surroundings;
  progress('connecting to Docker');
  const { docker } = await ensureDocker(surroundings);
  progress('checking for leftovers of earlier runs');
  await healAttached(docker, journalFolder(env));
  await removeAbandonedRuns(docker, { kept: 'leave' });
  removeDeadJournals(journalFolder(env));
  const facts = await gatherFacts(docker);
  const lackingFor = (needs: Needs) =>
    assess(facts, needs).filter(({ status }) => status === 'missing');
  const lacking = lackingFor(needsWithData(scenario, medium));
  if (lacking.length > 0) {
    const remedies = lacking.map(({ remedy }) => remedy);
    if (lackingFor(needsOf(topology)).length === 0)
      remedies.unshift(`${SMALLER_DATA} docs/guides/data.md says what the data needs.`);
    throw new HarnessError(
      'PREFLIGHT',
      `this host can't run ${topology.name}: ${lacking.map(({ name, found }) => `${name}: ${found}`).join('; ')}`,
      { hint: remedies.join('\n    '), facts: { lacking } },
    );
  }
  return docker;
}

async function prepareProducts(
  scenario: Scenario,
  built: Ready,
  surroundings: Surroundings & Pick<PrepareOptions, 'continues' | 'releasedOver'>,
): Promise<Partial<Pick<PreparedRun, 'ready' | 'platform'>>> {
  const { topology } = scenario;
  surroundings.signal?.throwIfAborted();
  const versions = { ...(await productVersions(topology, built)), ...built.versions };
  const ready = { ...built, versions };
  const upgrades = upgradesIn(scenario).map(({ version }) => version);
  const revisions = checkPlaybooks(scenario);
  return {
    ready,
    platform: await preparePlatform(topology, { ...surroundings, ...ready, upgrades, revisions }),
  };
}

const everything: Capabilities = { lacking: new Map(), degrader: 'none', trials: [] };

/** Warns the user if the host has too little CPU for a topology. The run continues. */
async function warnOfCpuShortage(topology: Topology, note: Progress): Promise<void> {
  // The known CPU needs do not apply if the platform runs other images than those that the services name.
  if (!hasKnownNeeds(topology) || topology.platform?.images !== undefined) return;
  const work = await measureHost();
  const shortage = work === undefined ? undefined : shortageOf(work, topology);
  if (shortage !== undefined)
    note(`${shortage}; the run continues, but its verdict may be unknown. ${CPU_SHORTAGE_REMEDY}`);
}
