import type Docker from 'dockerode';
import { isOlder } from '../../../core/text/versions.ts';

/** The default CPU shares of a program or a container. */
const PROGRAM = 1_024;

/** For work that the user is waiting for. Other programs still run, but more slowly. */
const AHEAD = 4 * PROGRAM;

export const BUILD_SHARES = AHEAD;

/** For simulated drives and links, because real hardware does not wait for its machine's CPUs. */
export const HARDWARE_SHARES = 128 * PROGRAM;

/**
 * The settings that give a container CPU priority over the services. It needs their parent cgroup, because shares count
 * only among siblings.
 */
export async function aheadOfServices(docker: Docker): Promise<Docker.HostConfig> {
  const parent = await cgroupParent(docker);
  return { CpuShares: HARDWARE_SHARES, ...(parent !== undefined && { CgroupParent: parent }) };
}

export interface SharesContext {
  /** Whether it yields CPU to the services of another cluster. */
  readonly yields: boolean;
  /** Whether the harness has real-time priority (real-time.ts). */
  readonly isHarnessFirst: boolean;
}

/**
 * Gives services priority over other programs on the host. With default shares, one busy program
 * takes a fifth of two CPUs from a control plane, whose requests then pile up. If the harness has
 * no real-time priority, services keep the default, or the harness's delay would be measured as
 * theirs.
 */
export function serviceShares({ yields, isHarnessFirst }: SharesContext): number {
  const usual = isHarnessFirst ? AHEAD : PROGRAM;
  return yields ? usual / 16 : usual;
}

const factors = new WeakMap<Docker, Promise<number>>();

/** The number to give Docker, so that a container gets these shares in relation to the host's programs. */
export async function sharesOn(docker: Docker, shares: number): Promise<number> {
  const factor =
    factors.get(docker) ??
    Promise.all([docker.info(), docker.version()]).then(([info, { Components: parts }]) =>
      sharesFactor(info.CgroupVersion, parts?.find(({ Name }) => Name === 'runc')?.Version),
    );
  factors.set(docker, factor);
  return Math.ceil(shares * (await factor));
}

/**
 * The shares that give a container a program's weight, 100, on cgroup v2 with runc before 1.3.2. That maps the shares 2
 * to 262,144 linearly to the weights 1 to 10,000, so the default shares give only 39. Later versions map default to
 * default.
 */
const LINEAR_DEFAULT = 2_598;

export function sharesFactor(cgroup: string | undefined, runc: string | undefined): number {
  const isLinear = runc !== undefined && isOlder(runc, '1.3.2');
  return cgroup === '2' && isLinear ? LINEAR_DEFAULT / PROGRAM : 1;
}

const found = new WeakMap<Docker, Promise<string | undefined>>();

/**
 * The parent cgroup for services, machines and builds, which puts them at the same level as other
 * programs. By default Docker puts all containers under one cgroup, which gets no more of a busy
 * CPU than a single other program. Undefined keeps that default, the only option for rootless
 * Docker.
 */
export function cgroupParent(docker: Docker): Promise<string | undefined> {
  return found.getOrInsertComputed(docker, () => queryParent(docker));
}

async function queryParent(docker: Docker): Promise<string | undefined> {
  const { CgroupDriver: driver, SecurityOptions: security = [] } = await docker.info();
  return parentForDriver(
    driver,
    security.some((option: string) => option.includes('rootless')),
  );
}

/**
 * The root cgroup for the cgroupfs driver, the only one tested. With systemd, Docker's default is
 * kept.
 */
export function parentForDriver(driver: string, isRootless: boolean): string | undefined {
  return driver === 'cgroupfs' && !isRootless ? '/' : undefined;
}
