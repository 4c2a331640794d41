import { images } from './images.ts';
import { ports } from './ports.ts';
import type { ResourceKind } from './resource.ts';
import { servers } from './servers.ts';
import { volumes } from './volumes.ts';

/** By the name of their workload. */
export const kinds: Readonly<Record<string, ResourceKind>> = { servers, volumes, ports, images };
