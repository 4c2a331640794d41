import { isAbsolute } from 'node:path';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Proof } from '../../../history/format/fault-events.ts';
import type { Service } from '../../../model/cluster/service.ts';
import type { ServicePlan } from '../../../model/scenario/topology.ts';

/** Whether the service is a user-defined product, whose definition may have mistakes. */
export const isUserDefined = ({ image }: Pick<ServicePlan, 'image'>): boolean => isAbsolute(image);

export interface DataFoldersOptions {
  readonly docker: Docker;
  /** Tag of an image by its folder. */
  readonly imageOf: (name: string) => string;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Checks that the images of user-defined products contain their `data` folders. Otherwise the disk
 * would be mounted at the wrong path, and a power cut would not affect the product's real data. A
 * symlink to a folder counts as a folder.
 *
 * @throws UsageError that names the missing folders
 */
export async function assertDataFolders(
  plans: readonly ServicePlan[],
  { docker, imageOf, labels }: DataFoldersOptions,
): Promise<void> {
  const own = plans.filter((plan) => isUserDefined(plan) && plan.data.length > 0);
  for (const { name, image, data } of new Map(own.map((plan) => [plan.image, plan])).values()) {
    // The container is never started, so it has exactly the files of the image.
    const container = await docker.createContainer({
      Image: imageOf(image),
      Cmd: ['true'],
      Labels: { ...labels },
    });
    try {
      const has = await Promise.all(data.map((folder) => hasFolder(container, folder)));
      const missing = data.filter((_, index) => !has[index]);
      if (missing.length > 0) throw missingFoldersError(name, image, missing);
    } finally {
      await container.remove({ force: true, v: true });
    }
  }
}

const missingFoldersError = (name: string, image: string, missing: readonly string[]): UsageError =>
  new UsageError(
    `the image of ${name} has no folder ${missing.join(', and no ')}, which \`data\` names`,
    {
      hint: `\`data\` is where ${name} stores the data that a power cut may damage. If the path is right, create the folder in ${image}/Dockerfile: RUN mkdir -p ${missing.join(' ')}`,
    },
  );

/** The trailing dot follows a symlink, and fails for a regular file. */
async function hasFolder(container: Docker.Container, folder: string): Promise<boolean> {
  try {
    await container.infoArchive({ path: `${folder}/.` });
    return true;
  } catch (error) {
    // Docker returns 404 for a missing path and 500 for a regular file.
    if (error instanceof Error && 'statusCode' in error) return false;
    throw error;
  }
}

/** The timeout of the check. The fault waits for it, which takes about 100 ms on an idle host. */
const CHECK_WITHIN_MS = 30_000;
/** Under load, data is written all the time. Files written only at start-up are older than this. */
const LATELY_S = 3;
const LOGS = ['(', '-path', '/var/log', '-o', '-name', '*.log', ')'];

interface OffDiskOptions {
  /** Its folders that are not on its machine's disk. */
  readonly folders: readonly string[];
  /** The program that has `find` and `stat` built in. By default, the image has them. */
  readonly busybox?: string;
}

/**
 * Finds a running service's recent writes outside its machine's disk. They would survive every power cut, so that fault
 * proves nothing about them.
 */
export async function writesOffDisk(
  service: Pick<Service, 'name' | 'exec'>,
  { folders, busybox }: OffDiskOptions,
): Promise<readonly Proof[]> {
  if (folders.length === 0) return [];
  const since = monotonicClock.wallTime() / 1_000 - LATELY_S;
  const prefix = busybox === undefined ? [] : [busybox];
  const search = service.exec([
    ...prefix,
    'find',
    ...folders,
    '-xdev',
    ...LOGS,
    '-prune',
    '-o',
    '-type',
    'f',
    '-mmin',
    '-2',
    '-exec',
    ...prefix,
    'stat',
    '-c',
    '%Y %n',
    '{}',
    '+',
  ]);
  const found = await within(monotonicClock, CHECK_WITHIN_MS, search);
  const failed = (observed: string): Proof => ({
    statement: `${service.name} stores its data on its machine's disk, because the fault affects nothing else; give it a volume of its own, or name the folder in \`data\``,
    observedFrom: 'its file system',
    observed,
    holds: false,
    remedy:
      'docs/reference/verdicts.md#what-a-pass-proves lists the places that the fault does not reach, each with its remedy. For a backup, see docs/guides/runbooks.md#restore-a-backup.',
  });
  if (found === 'late') return [failed(`it could not be checked in ${CHECK_WITHIN_MS / 1_000} s`)];
  const [first, ...more] = [...found.value.output.matchAll(/^(\d+) (\/.*)$/gm)]
    .filter(([, at]) => Number(at) + 1 >= since)
    .map(([, , path]) => path);
  if (first === undefined) return [];
  const others = more.length === 0 ? '' : ` and ${more.length} more`;
  return [failed(`it wrote to ${first}${others} in the last ${LATELY_S} s`)];
}
