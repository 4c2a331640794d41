import { platformPlanOf, type Topology } from '../core/model/topology.ts';
import type { PlatformDriver, PreparedPlatform, PrepareOptions } from './docker/driver.ts';

/** A source of machines. A topology names one in its `platform`. */
export interface PlatformEntry {
  readonly name: string;
  /** Most commands create no machine, and Docker's libraries are the slowest to load. */
  load(): Promise<PlatformDriver>;
}

export const platforms: readonly PlatformEntry[] = [
  { name: 'built-in', load: () => import('./built-in/platform.ts') },
  { name: 'compose', load: () => import('./compose/platform.ts') },
  { name: 'attached', load: () => import('./attached/platform.ts') },
];

export function platformNamed(name: string): PlatformEntry {
  const platform = platforms.find((one) => one.name === name);
  if (platform === undefined) throw new RangeError(`there is no platform ${name}`);
  return platform;
}

/** Prepares the platform that a topology names. Blackstart's own images must be ready. */
export async function preparePlatform(
  topology: Topology,
  options: PrepareOptions,
): Promise<PreparedPlatform> {
  const driver = await platformNamed(platformPlanOf(topology).name).load();
  return driver.prepare(topology, options);
}
