import type Docker from 'dockerode';
import { HarnessError } from '../../../core/errors/errors.ts';
import type { MachineData } from '../../../model/cluster/disk.ts';
import { withoutNetwork } from '../api/container-options.ts';
import { exec } from '../api/exec.ts';
import { type DataPlace, dataFiles } from './data-files.ts';
import type { PoweredDisk } from './disk.ts';

export interface MachineDataOptions {
  readonly docker: Docker;
  readonly disk: PoweredDisk;
  /** The volumes of the disk that services write to. */
  readonly volumes: readonly string[];
  /** Where the services see them. `at` begins with the name of a volume. */
  readonly places: readonly DataPlace[];
  /** The image built from images/machine. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Prepares the machine for its empty volumes. */
  readonly afterErase: () => Promise<void>;
}

/** A machine's data. Each action mounts the disk, which a machine without power has not. */
export function machineData(options: MachineDataOptions): MachineData {
  const { disk, volumes, afterErase } = options;
  const erase = async (): Promise<void> => {
    if (volumes.length === 0) return;
    await disk.mount();
    await disk.erase(volumes);
    await afterErase();
    await disk.sync();
  };
  return {
    volumes,
    files: dataFiles({
      ...options,
      imageOf: () => options.image,
      root: '/disk',
      settings: { Binds: volumes.map((volume) => `${volume}:/disk/${volume}:nocopy`) },
    }),
    erase,
    exists: async () => {
      if (volumes.length === 0) return false;
      await disk.mount();
      return disk.wasWritten(volumes);
    },
    moveTo: async (target) => {
      await Promise.all([disk.mount(), target.erase()]);
      await copy(target.volumes, options);
      await erase();
    },
  };
}

async function copy(
  targets: readonly string[],
  { docker, volumes, image, labels }: MachineDataOptions,
): Promise<void> {
  const bindsOf = (some: readonly string[], folder: string): string[] =>
    some.map((volume, index) => `${volume}:/${folder}/${index}:nocopy`);
  const copier = await docker.createContainer({
    Image: image,
    Labels: { ...labels },
    ...withoutNetwork({ Binds: [...bindsOf(volumes, 'from'), ...bindsOf(targets, 'to')] }),
  });
  await copier.start();
  const script = 'find /to -mindepth 2 -delete && cp -a /from/. /to && sync --file-system /to/*';
  const { exitCode, output } = await exec(docker, copier, ['sh', '-c', script]);
  await copier.remove({ force: true });
  if (exitCode === 0) return;
  throw new HarnessError('DISK', `the data could not be moved: ${output.trim()}`, {
    hint: 'Another disk fault may be active on one of the machines.',
  });
}
