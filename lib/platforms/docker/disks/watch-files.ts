import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { atWallTime } from '../../../history/instant.ts';
import type { FileChange, WatchedFiles } from '../../../model/scenario/platform.ts';
import { startClientProcess } from '../api/exec.ts';

/** Reports the changes on the machines' disks, with the paths that the services see. */
export interface FileWatch {
  /** Watches a disk until its helper container ends. The services must start afterwards. */
  start(machine: string, mounter: Docker.Container): Promise<void>;
  /** Learns where a service, as `machine/service`, has mounted the folders of its disk. */
  onContainer(id: string, name: string): void;
}

/** What fanotify needs for a whole file system, and for the paths of its folders. */
export const WATCH_CAPABILITIES = ['SYS_ADMIN', 'DAC_READ_SEARCH'];

/** A folder on a machine's disk, and the path at which a service sees it. */
interface View extends Pick<FileChange, 'machine' | 'service'> {
  readonly onDisk: string;
  readonly seenAs: string;
}

const READY_WITHIN_MS = 60_000;
/** `PAUSE_S` of the program. */
const PAUSE_MS = 2;

export function fileWatch(docker: Docker, { written, onFile }: WatchedFiles): FileWatch {
  const views = new Map<string, readonly View[]>();
  const program = readFileSync(join(import.meta.dirname, 'watch-files.py'), 'utf8');
  const endings = written.map((glob) => glob.split(/[*/]/).at(-1) ?? '');
  const report = (machine: string, line: string): void => {
    const { at, change, path }: FileChange & { readonly at: number } = JSON.parse(line);
    const happened = atWallTime(at, monotonicClock, PAUSE_MS);
    const whole: View = { machine, onDisk: '/root', seenAs: '' };
    for (const { onDisk, seenAs, ...place } of [whole, ...views.values()].flat()) {
      if (place.machine === machine && `${path}/`.startsWith(`${onDisk}/`))
        onFile({ ...place, change, happened, path: `${seenAs}${path.slice(onDisk.length)}` });
    }
  };
  return {
    start: async (machine, container) => {
      const ready = Promise.withResolvers<void>();
      const output: string[] = [];
      const { ended } = await startClientProcess({
        docker,
        container,
        command: ['python3', '-Ic', program, ...endings],
        environment: {},
        onLine: (line) => {
          if (line === 'ready') ready.resolve();
          // A power cut may end the program within a line.
          else if (line.endsWith('"}')) report(machine, line);
          return true;
        },
        onLog: (line) => output.push(line),
      });
      void ended.then(() =>
        ready.reject(
          new HarnessError('DISK', `the files of ${machine} cannot be watched: ${output.at(-1)}`, {
            hint: 'Events of files need a kernel with CONFIG_FANOTIFY.',
          }),
        ),
      );
      await withTimeout(monotonicClock, ready.promise, READY_WITHIN_MS, `a watch on ${machine}`);
    },
    onContainer: (id, name) => {
      const [machine = '', service] = name.split('/');
      if (service === undefined) return;
      // A later container may take over this layer, which keeps its name. See writable-layers.ts.
      const layers = ['diff', 'fs'].map((upper) => `/layer-${id}/${upper}`);
      views.set(
        id,
        layers.map((onDisk) => ({ machine, service, onDisk, seenAs: '' })),
      );
      const learn = ({ Mounts: mounts }: Docker.ContainerInspectInfo): unknown =>
        views.set(
          name,
          mounts.flatMap(({ Source: source, Destination: seenAs, RW: isWritable }) => {
            const [, folder, inner = ''] = /-(folder-\d+)\/_data(\/.*)?$/.exec(source) ?? [];
            const onDisk = `/${folder}${inner}`;
            return folder !== undefined && isWritable ? { machine, service, onDisk, seenAs } : [];
          }),
        );
      docker
        .getContainer(id)
        .inspect()
        .then(learn, () => 'it has been replaced');
    },
  };
}
