import { z } from 'zod';
import { jsonRequest } from '../api.ts';
import { everyPage } from './pagination.ts';
import { DONE, ordersAmong, type ResourceKind } from './resource.ts';
import { cinder as api } from './services.ts';

const NO_QUOTA = { quota_set: { volumes: -1, gigabytes: -1 } };

const volume = z
  .object({ id: z.string(), name: z.string().nullable(), status: z.string() })
  .transform(({ id, name, status }) => ({
    id,
    name: name ?? '',
    state: status === 'available' ? DONE : status,
  }));

const one = z.object({ volume });
const page = z.object({ volumes: z.array(volume) });

/** Empty volumes: 202 accepts one, and it is done when it is available. */
export const volumes: ResourceKind = {
  api,
  underWay: ['creating'],
  liftLimits: (user, projectId) =>
    user.ask(api, jsonRequest('PUT', `/v3/os-quota-sets/${projectId}`, NO_QUOTA)),
  order: async (user, name) =>
    (await user.post(api, '/v3/volumes', { volume: { name, size: 1 } }, one)).volume,
  stateOf: async (user, { id }) => (await user.get(api, `/v3/volumes/${id}`, one)).volume.state,
  list: (user) =>
    everyPage(
      async (query) => (await user.get(api, `/v3/volumes/detail?${query}`, page)).volumes,
    ).then(ordersAmong),
};
