import { readdirSync, readlinkSync } from 'node:fs';
import { listenersIn } from '../../core/cluster/listening-sockets.ts';
import { readIfThere } from '../docker/host/read-if-there.ts';
import { cgroupPaths, hasProcess, type Watched } from '../docker/machines/kernel-view.ts';

/**
 * The TCP ports that a container's processes listen on, except on loopback. Undefined if this user
 * may not see them.
 */
export function listeningPorts(watched: Watched): readonly number[] | undefined {
  if (!hasProcess(watched)) return undefined;
  const own = socketsOf(watched);
  if (own === undefined) return undefined;
  const ports = ['tcp', 'tcp6'].flatMap((name) =>
    listenersIn(readIfThere(`/proc/${watched.pid}/net/${name}`) ?? '')
      .filter(({ isLocal, inode }) => !isLocal && own.has(inode))
      .map(({ port }) => port),
  );
  return [...new Set(ports)].toSorted((one, other) => one - other);
}

/** Inodes of the sockets that its processes hold. */
function socketsOf(watched: Watched): ReadonlySet<string> | undefined {
  const listed = cgroupPaths(watched, 'pids').map((folder) =>
    readIfThere(`${folder}/cgroup.procs`),
  );
  const pids =
    listed
      .find((text) => text !== undefined && text !== '')
      ?.trim()
      .split('\n') ?? [];
  try {
    const targets = pids.flatMap((pid) =>
      readdirSync(`/proc/${pid}/fd`).map((fd) => linkAt(`/proc/${pid}/fd/${fd}`)),
    );
    return new Set(targets.flatMap((target) => target?.match(/^socket:\[(\d+)\]$/)?.[1] ?? []));
  } catch {
    return undefined;
  }
}

/** Undefined if the descriptor was closed meanwhile. */
function linkAt(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
