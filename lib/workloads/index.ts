import type { Recipe } from '../core/schema/recipe.ts';
import type { Workload } from '../model/scenario/workload.ts';
import { bank } from './bank.ts';
import { block } from './block.ts';
import { cache } from './cache.ts';
import { guests } from './guests.ts';
import { heldTokens, logins, projects, tokens } from './keystone.ts';
import { leases } from './leases.ts';
import { listAppend } from './list-append.ts';
import { alerts, samples } from './monitoring.ts';
import { objects } from './objects.ts';
import { backups, images, ports, servers, volumes } from './orders.ts';
import { queue } from './queue.ts';
import { register } from './register.ts';
import { requests } from './requests.ts';
import { routing } from './routing.ts';
import { rpc } from './rpc.ts';
import { set } from './set.ts';
import { tcp } from './tcp.ts';

/** Every workload that a scenario file can name. */
export const workloads: readonly Recipe<Workload>[] = [
  alerts,
  backups,
  bank,
  block,
  cache,
  guests,
  heldTokens,
  images,
  leases,
  listAppend,
  logins,
  objects,
  ports,
  projects,
  queue,
  register,
  requests,
  routing,
  rpc,
  samples,
  servers,
  set,
  tcp,
  tokens,
  volumes,
].map(({ recipe }) => recipe);

/** The data models of workloads. Each has its own operations, which docs/reference/formats.md lists. */
export const dataModels = [
  'bank',
  'block',
  'cache',
  'list-append',
  'objects',
  'queue',
  'register',
  'requests',
  'set',
  'tcp',
] as const;

export type DataModelName = (typeof dataModels)[number];
