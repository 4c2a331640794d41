import { images } from './images.ts';
import type { Kind } from './kind.ts';
import { ports } from './ports.ts';
import { servers } from './servers.ts';
import { volumes } from './volumes.ts';

export const kinds: readonly Kind[] = [servers, volumes, ports, images];
