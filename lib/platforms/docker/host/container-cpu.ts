import { readIfThere } from './read-if-there.ts';

/** The possible paths of a container's CPU usage file, for each cgroup version and driver. */
const places: readonly ((id: string) => string)[] = [
  // Directly under the root cgroup: see cgroup-parent.ts.
  (id) => `/sys/fs/cgroup/cpuacct/${id}/cpuacct.usage`,
  (id) => `/sys/fs/cgroup/${id}/cpu.stat`,
  (id) => `/sys/fs/cgroup/cpuacct/docker/${id}/cpuacct.usage`,
  (id) => `/sys/fs/cgroup/cpuacct/system.slice/docker-${id}.scope/cpuacct.usage`,
  (id) => `/sys/fs/cgroup/docker/${id}/cpu.stat`,
  (id) => `/sys/fs/cgroup/system.slice/docker-${id}.scope/cpu.stat`,
];

/**
 * The CPU time in ms that a container has used since it started. Undefined if its cgroup is not
 * found, because it is not running or Docker keeps cgroups elsewhere.
 */
export function cpuTimeOf(container: string): number | undefined {
  for (const place of places) {
    const text = readIfThere(place(container));
    if (text !== undefined) return millisecondsIn(text);
  }
  return undefined;
}

/** `cpuacct.usage` is one number of ns; `cpu.stat` has a line `usage_usec`. */
export function millisecondsIn(text: string): number | undefined {
  const micros = text.match(/^usage_usec (\d+)$/m)?.[1];
  if (micros !== undefined) return Number(micros) / 1e3;
  return /^\d+\s*$/.test(text) ? Number(text) / 1e6 : undefined;
}
