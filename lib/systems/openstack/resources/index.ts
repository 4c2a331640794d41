import { images } from './images.ts';
import { ports } from './ports.ts';
import type { ResourceKind } from './resource.ts';
import { servers } from './servers.ts';
import { volumes } from './volumes.ts';

export const kinds: readonly ResourceKind[] = [servers, volumes, ports, images];
