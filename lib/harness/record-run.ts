import { mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type AttachedProject, placesOf } from '../core/attached-project.ts';
import type { Capability } from '../core/capability.ts';
import { messageOf, UsageError } from '../core/errors.ts';
import type { Header, Recorder } from '../core/history.ts';
import type { Platform } from '../core/platform.ts';
import type { Progress } from '../core/progress.ts';
import type { Workload } from '../core/workload.ts';
import { attachedPlatform } from '../engine/attached/attached-platform.ts';
import { type DockerPlatformOptions, dockerPlatform } from '../engine/docker-platform.ts';
import type { Environment } from '../engine/endpoint.ts';
import { faults } from '../faults/index.ts';
import { foretell } from '../predictions/foretell.ts';
import { awaitedRhythms } from '../predictions/rhythms-of.ts';
import { conduct } from '../run/conductor.ts';
import { headerOf } from '../run/header.ts';
import { createHistoryFile } from '../run/history-file.ts';
import type { Act, Injector } from '../run/stage.ts';
import { productNamed } from '../systems/index.ts';
import { configurationOf } from './configuration.ts';
import { journalFolder, openJournal } from './journal-file.ts';
import { keepScenario, keptScenario } from './keep-scenario.ts';
import { withLogFiles } from './log-files.ts';
import type { PreparedRun } from './prepare-run.ts';
import { newRunId, newSeed } from './run-id.ts';
import { setupVersions } from './setup-versions.ts';
import { watchSettings } from './watch-settings.ts';

export interface RecordOptions {
  /** Decides every choice of the run; a new one if it is not given. */
  readonly seed?: number | undefined;
  /** The folder that the scenario was taken from, for the line that does the run again. */
  readonly suites?: string | undefined;
  /** `yes` leaves the machines standing until `blackstart clean`. */
  readonly keep?: 'yes' | 'no';
  /** Where the run's own folder is made. */
  readonly reports?: string;
  readonly env?: Environment;
  readonly progress?: Progress;
  /** Sees the run as it happens: is given its header, then each event as it is recorded. */
  readonly watch?: ((header: Header) => Recorder) | undefined;
  readonly signal?: AbortSignal | undefined;
  /** For a cluster in somebody's hands: what happens in place of the schedule. */
  readonly attend?: ((attended: Attended) => Act) | undefined;
  /** In place of the schedule: chooses the faults for a steady cluster. */
  readonly inject?: Injector | undefined;
  /** Workloads that are made ready for, and asked when somebody begins them. */
  readonly idle?: readonly Workload[] | undefined;
  /** What does it again, where that is not to run the scenario; it is given the run's folder. */
  readonly replay?: ((folder: string) => string) | undefined;
}

/** A run that is about to begin, for who takes it into their hands. */
export interface Attended {
  readonly run: string;
  readonly folder: string;
  /** What faults may need and this host has not, and why. */
  readonly lacking: ReadonlyMap<Capability, string>;
}

/**
 * Carries a run out, and keeps all that happens in a folder of its own, which it returns. What fails is
 * recorded; only wrong usage rejects, and leaves no folder.
 */
export async function recordRun(
  prepared: PreparedRun,
  {
    seed = newSeed(),
    suites,
    keep = 'no',
    reports = 'reports',
    env = process.env,
    progress = () => undefined,
    watch,
    signal,
    attend,
    inject,
    idle,
    replay,
  }: RecordOptions = {},
): Promise<string> {
  const { wanted, scenario, config, profile, attached, needs, offered, skipped } = prepared;
  const now = new Date();
  const run = newRunId(now);
  const folder = resolve(reports, `${run}-${scenario.name}`);
  makeFolder(folder);
  keepScenario(keptScenario(folder), wanted, [`As run ${run} was asked for.`]);
  const { configuration, versions } = configurationOf(scenario.topology);
  const header = headerOf(scenario, {
    ...{ run, seed, configuration, suites, config, profile },
    versions: {
      ...setupVersions(scenario),
      ...prepared.ready.versions,
      ...versions,
      ...imagesOf(attached),
    },
    foretold: foretell(scenario),
    replay: replay?.(folder),
    startedAt: now.getTime(),
  });
  await using file = createHistoryFile(join(folder, 'history.jsonl'), header);
  await using kept = withLogFiles(file, folder);
  const settings = watchSettings(scenario);
  const recorder = watchedBy(kept, settings, watch?.(header));
  if (skipped !== undefined) {
    recorder.record({ t: 0, type: 'end', outcome: 'skipped', error: skipped });
    return folder;
  }
  await using journal = await openJournal(journalFolder(env), run, attached);
  const { lacking } = offered;
  await conduct(scenario, {
    ...{ run, seed, faults, recorder, progress, signal, idle, inject },
    platform: platformOf(prepared, { journal, keep, subnet: env['BLACKSTART_SUBNET'] }),
    needs: new Set([...needs].filter((need) => !lacking.has(need))),
    act: attend?.({ run, folder, lacking }),
    askSettings: settings.ask,
    rhythms: awaitedRhythms(scenario),
    ways: scenario.topology.systems.flatMap(({ name }) => productNamed(name)?.recovery?.ways ?? []),
  }).catch((error: unknown) => {
    // Whatever failed is recorded, and told by the report. Wrong usage is not a run at all.
    if (!(error instanceof UsageError)) return;
    rmSync(folder, { recursive: true });
    throw error;
  });
  return folder;
}

function platformOf(
  { ready, offered, attached, medium }: PreparedRun,
  { journal, keep, subnet }: Pick<DockerPlatformOptions, 'journal' | 'keep' | 'subnet'>,
): Platform {
  const { docker, images, versions } = ready;
  const common = {
    docker,
    images,
    versions,
    degrader: offered.degrader,
    ...(journal && { journal }),
  };
  return attached === undefined
    ? dockerPlatform({ ...common, keep, subnet, rack: medium })
    : attachedPlatform({ ...common, project: attached });
}

/** What somebody else runs, by what they call it. */
const imagesOf = (attached: AttachedProject | undefined): Readonly<Record<string, string>> =>
  Object.fromEntries(
    (attached === undefined ? [] : placesOf(attached)).map(({ machine, service }) => [
      `image ${machine.name}/${service.name}`,
      service.image,
    ]),
  );

/** What is kept comes first: what others make of an event must not decide whether it is there. */
const watchedBy = (kept: Recorder, ...onlookers: readonly (Recorder | undefined)[]): Recorder => ({
  record: (event) => {
    kept.record(event);
    for (const onlooker of onlookers) onlooker?.record(event);
  },
});

/** For reports; UsageError where it can't be made. */
export function makeFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true });
  } catch (cause) {
    throw new UsageError(`reports: expected a folder that can be written, ${messageOf(cause)}`, {
      hint: 'Name another one with --reports.',
      cause,
    });
  }
}
