import { z } from 'zod';
import type { Json } from '../../../core/history/format/values.ts';
import { novaApi as api } from '../daemons.ts';
import { imageCalled } from './images.ts';
import { everyPage } from './pagination.ts';
import { DONE, type ResourceKind } from './resource.ts';

const FLAVOR = { id: 'small', name: 'small', vcpus: 1, ram: 64, disk: 1 };
const IMAGE = { id: 'b0070000-0000-4000-8000-000000000001', name: 'boot' };

const server = z
  .object({ id: z.string(), name: z.string(), status: z.string() })
  .transform(({ id, name, status }) => ({ id, name, state: status === 'ACTIVE' ? DONE : status }));

const accepted = z.object({ server: z.object({ id: z.string() }) });
const one = z.object({ server });
const page = z.object({ servers: z.array(server) });
const flavors = z.object({ flavors: z.array(z.object({ id: z.string() })) });

/** Servers without a network: 202 accepts one, and it is done when it is ACTIVE. */
export const serversWith = (more: Readonly<Record<string, Json>>): ResourceKind => ({
  api,
  underWay: ['BUILD'],
  prepare: async (user) => {
    const known = await user.get(api, '/v2.1/flavors', flavors);
    if (known.flavors.some(({ id }) => id === FLAVOR.id)) return;
    await imageCalled(user, IMAGE);
    await user.post(api, '/v2.1/flavors', { flavor: FLAVOR }, z.unknown());
  },
  order: async (user, name) => {
    const wanted = { name, imageRef: IMAGE.id, flavorRef: FLAVOR.id, networks: 'none', ...more };
    const made = await user.post(api, '/v2.1/servers', { server: wanted }, accepted);
    return { id: made.server.id, name, state: 'BUILD' };
  },
  stateOf: async (user, { id }) => (await user.get(api, `/v2.1/servers/${id}`, one)).server.state,
  list: (user) =>
    everyPage(
      async (query) => (await user.get(api, `/v2.1/servers/detail?${query}`, page)).servers,
    ),
});

export const servers: ResourceKind = serversWith({});
