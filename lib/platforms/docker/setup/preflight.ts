import { createSocket } from 'node:dgram';
import { existsSync, readFileSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import type Docker from 'dockerode';
import { sum } from '../../../core/lists.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { helperRun } from '../api/labels.ts';
import { readIfThere } from '../host/read-if-there.ts';
import { mayUseRealTimePriority } from '../host/real-time.ts';
import { createNetwork } from '../network/create.ts';
import { gatewayAddress } from '../network/subnet.ts';

/** Facts about the Docker daemon and its host; undefined if a fact cannot be determined. */
export interface DockerFacts {
  readonly engine: string;
  readonly api: string;
  readonly operatingSystem: string;
  readonly storage: string;
  readonly cgroup: string;
  readonly rootless: boolean;
  readonly reach: Reach;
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
  /** How to fix it. Also set for a warning, such as a scarce resource. */
  readonly remedy?: string;
}

/** The oldest Docker API version that has everything the harness uses. */
const OLDEST_API = 1.41;

/** The disk space that a run writes: container layers, history and logs. */
const DISK_FOR_A_RUN_MIB = 1_024;

/** The most memory and disk space that a topology's services need together. */
export function needsOf({ machines }: Topology): Needs {
  const services = machines.flatMap((machine) => machine.services);
  return {
    memoryMiB: sum(services, ({ memoryMiB }) => memoryMiB),
    diskMiB: DISK_FOR_A_RUN_MIB,
  };
}

/** Queries Docker, and also this host if Docker runs on it. */
export async function gatherFacts(docker: Docker): Promise<DockerFacts> {
  const [info, version] = await Promise.all([docker.info(), docker.version()]);
  const reach = await reachOf(docker);
  const local = reach !== 'elsewhere';
  const options: readonly string[] = info.SecurityOptions ?? [];
  return {
    engine: version.Version,
    api: version.ApiVersion,
    operatingSystem: info.OperatingSystem,
    storage: info.Driver,
    cgroup: `v${info.CgroupVersion ?? '1'}`,
    rootless: options.some((option) => option.includes('rootless')),
    reach,
    goesFirst: mayUseRealTimePriority(),
    memoryAvailableMiB: local ? memoryAvailableMiB() : undefined,
    diskFreeMiB: local ? await diskFreeMiB(info.DockerRootDir) : undefined,
  };
}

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
  const { engine, api, operatingSystem, storage, cgroup, rootless, reach, goesFirst } = facts;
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
    reachCheck(reach, facts),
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

function reachCheck(reach: Reach, { engine, operatingSystem }: DockerFacts): Check {
  if (reach === 'direct')
    return ok(
      'reach',
      process.env['BLACKSTART_BESIDE']
        ? 'Blackstart runs in a container on Docker’s host'
        : 'Docker runs on this host',
    );
  const [found, remedy] =
    reach === 'elsewhere'
      ? [
          `Docker runs on another host or in a virtual machine (${operatingSystem})`,
          'The command line moves beside Docker by itself, if the program docker is installed. A program that imports Blackstart must run there too: docs/guides/hosts.md.',
        ]
      : [
          `Docker ${engine} gives this host no address in an internal network`,
          'Update Docker. Its versions 25.0.0 to 25.0.3 have this defect.',
        ];
  return missing('reach', found, 'reaching machines by their addresses', remedy);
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
  remedy,
});

/**
 * Whether this process can reach containers by their addresses.
 *
 * - `elsewhere`: Docker's networks are in a virtual machine, on another host, or in another network namespace.
 * - `no-address`: they are here, but Docker gives this host no address in an internal network.
 */
type Reach = 'direct' | 'elsewhere' | 'no-address';

const known = new Map<string, Promise<Reach>>();

/** Makes a network like that of a run, and looks for it on this host. */
export function reachOf(docker: Docker): Promise<Reach> {
  const engine = process.env['DOCKER_HOST'] ?? '';
  const reach = known.getOrInsertComputed(engine, () => tryNetwork(docker));
  reach.catch(() => known.delete(engine));
  return reach;
}

async function tryNetwork(docker: Docker): Promise<Reach> {
  if (process.platform !== 'linux') return 'elsewhere';
  const { name, subnet } = await createNetwork({ docker, ...helperRun('reach') });
  const network = docker.getNetwork(name);
  try {
    const { Id: id } = await network.inspect();
    if (!readIfThere('/proc/self/net/dev')?.includes(`br-${id.slice(0, 12)}:`)) return 'elsewhere';
    return (await isOwn(gatewayAddress(subnet))) ? 'direct' : 'no-address';
  } finally {
    await network.remove();
  }
}

/** Node does not list the addresses of a bridge that has no container yet. */
function isOwn(address: string): Promise<boolean> {
  const socket = createSocket('udp4');
  return new Promise<boolean>((resolve) => {
    socket.once('error', () => resolve(false)).bind(0, address, () => resolve(true));
  }).finally(() => socket.close());
}
