import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { removeOlder } from './older.ts';

const LONG_AGO = '2020-01-01T00:00:00Z';

test.each([
  ['the classic store', true, ['blackstart/a:old']],
  ['the containerd store, where tagging renews no time', false, []],
])('which images are removed in %s', async (_, renews, expected) => {
  const tagged = new Map<string, string>();
  const removed: string[] = [];
  const docker = {
    listImages: async () => [
      { RepoTags: ['blackstart/a:new'] },
      { RepoTags: ['blackstart/a:old'] },
    ],
    getImage: (tag: string) => ({
      inspect: async () => ({
        Id: tag,
        RootFS: {},
        Created: LONG_AGO,
        Metadata: { LastTagTime: tagged.get(tag) ?? LONG_AGO },
      }),
      tag: async () => renews && tagged.set(tag, new Date().toISOString()),
      remove: async () => removed.push(tag),
    }),
  };
  await removeOlder(docker as unknown as Docker, 'blackstart/a:new');
  expect(removed).toEqual(expected);
});
