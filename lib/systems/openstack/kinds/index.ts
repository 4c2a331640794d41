import { images } from './images.ts';
import type { ResourceKind } from './kind.ts';
import { ports } from './ports.ts';
import { servers } from './servers.ts';
import { volumes } from './volumes.ts';

export const kinds: readonly ResourceKind[] = [servers, volumes, ports, images];
