import { setImmediate } from 'node:timers/promises';
import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { labels } from '../api/labels.ts';
import { removeRun } from './leftovers.ts';

/** Removes a run with these network modes by container. Returns what was being removed at each start of a removal. */
async function overlaps(modes: Record<string, string>) {
  const Labels = { [labels.run]: 'a-run', [labels.machine]: 'a-machine' };
  const containers = Object.entries(modes).map(([Id, NetworkMode]) => ({
    Id,
    Labels,
    HostConfig: { NetworkMode },
  }));
  const busy = new Set<string>();
  const seen: string[][] = [];
  const docker = {
    listContainers: async () => containers,
    listNetworks: async () => [],
    listVolumes: async () => ({ Volumes: [] }),
    getContainer: (id: string) => ({
      remove: async () => {
        seen.push([...busy.add(id)]);
        await setImmediate();
        busy.delete(id);
      },
    }),
  };
  await removeRun(docker as unknown as Docker, 'a-run');
  return seen;
}

test('containers leave a network one at a time', async () => {
  const seen = await overlaps({ a: 'a-network', b: 'a-network', c: 'none', d: 'none' });
  expect(seen).toEqual([['a'], ['b'], ['c'], ['d']]);
});

test('containers in the network namespace of another are removed together', async () => {
  expect(await overlaps({ a: 'container:x', b: 'container:x' })).toContainEqual(['a', 'b']);
});
