import { join } from 'node:path';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { helperRun } from '../../../platforms/docker/api/labels.ts';
import { removeRun } from '../../../platforms/docker/cleanup/leftovers.ts';
import { ensureImages } from '../../../platforms/docker/images/build.ts';
import { IMAGES_FOLDER } from '../../../platforms/docker/images/built-in.ts';
import { findImage } from '../../../platforms/docker/images/find.ts';
import { createNetwork } from '../../../platforms/docker/network/create.ts';
import { type Ready, setUp } from '../../../platforms/docker/setup/set-up.ts';

/** Containers that act as hosts, on a network without a route out. A clean-up finds them like those of a run. */
export interface HostContainers extends AsyncDisposable {
  readonly ready: Ready;
  /** Builds a folder of lib/tools/shards/testing on the runner image, and returns its tag. */
  build(folder: string): Promise<string>;
  /** `shared` is a folder of this host that it has at the same path. */
  start(name: string, image: string, shared?: string): Promise<HostContainer>;
}

export interface HostContainer {
  readonly id: string;
  readonly address: string;
  /** Runs a shell script in it, and returns its output. */
  run(script: string): Promise<string>;
}

/** What `--privileged` gives, which cannot be used if the Docker daemon itself lacks a capability. */
const PRIVILEGES = {
  CapAdd: ['ALL'],
  CapDrop: ['SYS_RESOURCE', 'SYS_MODULE', 'SYS_BOOT', 'SYS_TIME', 'SYS_RAWIO'],
  MaskedPaths: [],
  ReadonlyPaths: [],
  CgroupnsMode: 'private',
  Init: false,
  SecurityOpt: ['apparmor=unconfined', 'seccomp=unconfined'],
  DeviceCgroupRules: ['a *:* rwm'],
  Devices: ['/dev/net/tun', '/dev/fuse'].map((path) => ({
    PathOnHost: path,
    PathInContainer: path,
    CgroupPermissions: 'rwm',
  })),
};

export async function hostContainers(images: readonly string[]): Promise<HostContainers> {
  const folder = IMAGES_FOLDER;
  const ready = await setUp({
    images: ['runner', ...images],
    folder,
    env: process.env,
    progress: silent,
  });
  const { docker } = ready;
  const { run, labels } = helperRun('hosts');
  const network = await createNetwork({ docker, run, labels });
  return {
    ready,
    build: async (name) => {
      const base = await findImage(docker, ready.images.get('runner') ?? '');
      const names = [join(import.meta.dirname, name)];
      const built = await ensureImages({
        docker,
        base: base ?? ready.base,
        folder,
        names,
        progress: silent,
      });
      return [...built.values()].join();
    },
    start: async (name, image, shared) => {
      const container = await docker.createContainer({
        name: `blackstart-${run}-${name}`,
        Hostname: name,
        Image: image,
        Labels: labels,
        Cmd: ['tini', '--', 'sleep', 'infinity'],
        Volumes: { '/var/lib': {} },
        HostConfig: {
          ...PRIVILEGES,
          NetworkMode: network.name,
          Binds: shared ? [`${shared}:${shared}`] : [],
        },
      });
      await container.start();
      const { Id: id, NetworkSettings: settings } = await container.inspect();
      return {
        id,
        address: settings.Networks[network.name]?.IPAddress ?? '',
        run: async (script) =>
          String((await runProgram('docker', ['exec', id, 'bash', '-ec', script])).stdout),
      };
    },
    [Symbol.asyncDispose]: () => removeRun(docker, run),
  };
}
