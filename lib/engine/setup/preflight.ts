import { existsSync, readFileSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { hostname, release } from 'node:os';
import type Docker from 'dockerode';
import type { Topology } from '../../core/model/topology.ts';
import { mayUseRealTimePriority } from '../host/real-time.ts';

/** Facts about the Docker daemon and its host; undefined if a fact cannot be determined. */
export interface DockerFacts {
  readonly engine: string;
  readonly api: string;
  readonly operatingSystem: string;
  readonly storage: string;
  readonly cgroup: string;
  readonly rootless: boolean;
  /** Whether Docker runs on this kernel, so that container addresses are reachable from here. */
  readonly local: boolean;
  /** Whether the harness may use real-time scheduling. */
  readonly goesFirst: boolean;
  readonly memoryAvailableMiB: number | undefined;
  readonly diskFreeMiB: number | undefined;
}

/** What a run needs. */
export interface Needs {
  readonly memoryMiB: number;
  readonly diskMiB: number;
}

export interface Check {
  readonly name: string;
  readonly status: 'ok' | 'missing';
  readonly found: string;
  /** What does not work without it. Only set if it is missing. */
  readonly disables?: string;
  /** How to fix it. Also set for a resource that is present but scarce. */
  readonly cure?: string;
}

/** The oldest Docker API version that has everything the harness uses. */
const OLDEST_API = 1.41;

/** The disk space that a run writes: container layers, history and logs. */
const DISK_FOR_A_RUN_MIB = 1_024;

/** The most memory and disk space that a topology's services need together. */
export function needsOf({ machines }: Topology): Needs {
  const services = machines.flatMap((machine) => machine.services);
  return {
    memoryMiB: services.reduce((sum, { memoryMiB }) => sum + memoryMiB, 0),
    diskMiB: DISK_FOR_A_RUN_MIB,
  };
}

/** Queries Docker, and also this host if Docker runs on it. */
export async function gatherFacts(docker: Docker): Promise<DockerFacts> {
  const [info, version] = await Promise.all([docker.info(), docker.version()]);
  const local = isLocal(info, {
    name: hostname(),
    kernel: release(),
    platform: process.platform,
    overSocket: 'socketPath' in docker.modem && docker.modem.socketPath !== undefined,
  });
  const options: readonly string[] = info.SecurityOptions ?? [];
  return {
    engine: version.Version,
    api: version.ApiVersion,
    operatingSystem: info.OperatingSystem,
    storage: info.Driver,
    cgroup: `v${info.CgroupVersion ?? '1'}`,
    rootless: options.some((option) => option.includes('rootless')),
    local,
    goesFirst: mayUseRealTimePriority(),
    memoryAvailableMiB: local ? memoryAvailableMiB() : undefined,
    diskFreeMiB: local ? await diskFreeMiB(info.DockerRootDir) : undefined,
  };
}

/** What Docker reports about its host. */
export interface DockerHost {
  readonly Name: string;
  readonly KernelVersion: string;
  readonly OperatingSystem: string;
}

/** What this host reports about itself. */
export interface OwnHost {
  readonly name: string;
  readonly kernel: string;
  readonly platform: string;
  /** Whether Docker is reached through a Unix socket rather than over a network. */
  readonly overSocket: boolean;
}

/**
 * Whether Docker runs on this host. Hosts of a pool have the same kernel, so their names are
 * compared. Docker keeps the host name from its start, so the name is only compared for a network
 * connection.
 */
export const isLocal = (
  docker: DockerHost,
  { name, kernel, platform, overSocket }: OwnHost,
): boolean =>
  platform === 'linux' &&
  docker.KernelVersion === kernel &&
  (overSocket || docker.Name === name) &&
  !docker.OperatingSystem.includes('Docker Desktop');

/** The kernel's estimate of the memory available on this host (MemAvailable). */
export function memoryAvailableMiB(): number | undefined {
  const kib = readFileSync('/proc/meminfo', 'utf8').match(/^MemAvailable:\s+(\d+) kB/m)?.[1];
  return kib === undefined ? undefined : Math.floor(Number(kib) / 1_024);
}

async function diskFreeMiB(folder: string): Promise<number | undefined> {
  if (!existsSync(folder)) return undefined;
  const { bavail, bsize } = await statfs(folder);
  return Math.floor((bavail * bsize) / 2 ** 20);
}

/** Compares the facts with the needs of a run. An unknown fact does not fail its check. */
export function assess(facts: DockerFacts, needs: Needs): readonly Check[] {
  const { engine, api, operatingSystem, storage, cgroup, rootless, local, goesFirst } = facts;
  return [
    Number(api) >= OLDEST_API
      ? ok('engine', `${engine}, API ${api}, ${operatingSystem}`)
      : missing(
          'engine',
          `API ${api}`,
          'everything',
          `Update it: API ${OLDEST_API} or later (Docker 20.10).`,
        ),
    ok('storage', storage),
    ok('cgroup', cgroup),
    rootless
      ? missing(
          'rights',
          'rootless Docker',
          'reaching machines by their addresses',
          'Use a Docker daemon that runs as root.',
        )
      : ok('rights', 'Docker runs as root'),
    local
      ? ok('reach', 'Docker runs on this host')
      : missing(
          'reach',
          `Docker runs on another host or in a virtual machine (${operatingSystem})`,
          'reaching machines by their addresses',
          'Run Blackstart on the Linux host that runs Docker.',
        ),
    ok(
      'punctuality',
      goesFirst
        ? 'the harness has real-time priority'
        : 'the harness has normal priority: on a busy host, a run may end as unknown (for real-time priority, run as root, or with CAP_SYS_NICE and chrt)',
    ),
    atLeast(
      'memory',
      facts.memoryAvailableMiB,
      needs.memoryMiB,
      'Stop something, or choose a smaller topology.',
    ),
    atLeast(
      'disk',
      facts.diskFreeMiB,
      needs.diskMiB,
      'Free disk space in the data directory of Docker (docker system df).',
    ),
  ];
}

function atLeast(name: string, found: number | undefined, needed: number, remedy: string): Check {
  if (found === undefined) return ok(name, `unknown; ${needed} MiB needed`);
  const text = `${found} MiB available, ${needed} MiB needed`;
  return found >= needed ? ok(name, text) : missing(name, text, 'running this topology', remedy);
}

const ok = (name: string, found: string): Check => ({ name, status: 'ok', found });

const missing = (name: string, found: string, disables: string, remedy: string): Check => ({
  name,
  status: 'missing',
  found,
  disables,
  cure: remedy,
});
