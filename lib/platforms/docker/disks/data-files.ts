import { posix } from 'node:path';
import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { z } from 'zod';
import type { DataFiles } from '../../../model/cluster/disk.ts';
import type { PoweredDisk } from './disk.ts';
import { type HelperOptions, startDiskHelper } from './helper.ts';

/** A file or a folder in which a service keeps data. */
export interface DataPlace {
  readonly service: string;
  /** As the service sees it. */
  readonly path: string;
  /** Its path below `root`. */
  readonly at: string;
}

export interface DataFilesOptions extends HelperOptions {
  readonly disk: PoweredDisk;
  readonly places: readonly DataPlace[];
  /** The folder of the helper container that has all places. No symbolic link leads out of it. */
  readonly root: string;
  /** They must mount that folder. */
  readonly settings: Docker.HostConfig;
  /** Prepares the helper, and resolves to a command that ends by running images/machine/data-files. */
  readonly prepare?: (helper: Docker.Container) => Promise<readonly string[]>;
}

const filesSchema = z.array(
  z.array(z.object({ id: z.string(), bytes: z.int(), modifiedAt: z.number() })),
);

const contentsSchema = z
  .object({ bytes: z.int(), usedBytes: z.int(), sha256: z.string(), values: z.array(z.int()) })
  .nullable();

/**
 * The data files of a machine. Each request runs in a new helper container. So the services' images need no tools, and
 * no helper keeps the disk mounted while the power is cut.
 */
export function dataFiles(options: DataFilesOptions): DataFiles {
  const { docker, labels, disk, places, root, settings, prepare } = options;
  const kept = `${disk.volume}-kept`;
  const ask = async (order: string, request: object): Promise<unknown> => {
    await disk.mount();
    await docker.createVolume({ Name: kept, Labels: { ...labels } });
    await using helper = await startDiskHelper(options, {
      ...settings,
      Binds: [...(settings.Binds ?? []), `${kept}:/kept:nocopy`],
    });
    const command = (await prepare?.(helper.container)) ?? ['data-files'];
    const input = Readable.from([JSON.stringify({ order, root, ...request })]);
    return JSON.parse(await helper.run(command, input));
  };
  return {
    list: async () => {
      if (places.length === 0) return [];
      const found = filesSchema.parse(await ask('files', { places: places.map(({ at }) => at) }));
      return places.flatMap(({ service, path, at }, index) =>
        (found[index] ?? []).map((file) => ({
          ...file,
          service,
          path: posix.join(path, posix.relative(at, file.id)),
          isWritten: file.modifiedAt > disk.madeAt,
        })),
      );
    },
    keep: async (ids) => {
      await ask('keep', { ids });
    },
    read: async (id, how) => contentsSchema.parse(await ask('read', { id, ...how })) ?? undefined,
    change: async (id, change) => {
      await ask('change', { id, ...change });
      await disk.sync();
    },
  };
}
