import type Docker from 'dockerode';

const found = new WeakMap<Docker, Promise<string | undefined>>();

/**
 * Where the control groups of services, machines and builds lie: beside those of other programs. By itself an engine puts all
 * containers below one group, which gets no more of a busy processor than a single other program. Undefined leaves them
 * there: an engine without root has no other place.
 */
export function cgroupParent(docker: Docker): Promise<string | undefined> {
  const known = found.get(docker) ?? askFor(docker);
  found.set(docker, known);
  return known;
}

async function askFor(docker: Docker): Promise<string | undefined> {
  const { CgroupDriver: driver, SecurityOptions: security = [] } = await docker.info();
  return parentBy(
    driver,
    security.some((option: string) => option.includes('rootless')),
  );
}

/** The root of all groups, for the driver that this was tried with; under systemd the engine's own place is kept. */
export function parentBy(driver: string, isRootless: boolean): string | undefined {
  return driver === 'cgroupfs' && !isRootless ? '/' : undefined;
}
