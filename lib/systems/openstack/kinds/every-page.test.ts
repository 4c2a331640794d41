import { expect, test } from 'vitest';
import { everyPage } from './every-page.ts';

const all = Array.from({ length: 45 }, (_, index) => ({ id: `id-${index}` }));

test('a list is followed to its end, also where a service gives less than it was asked for', async () => {
  const page = async (query: string) => {
    const from = all.findIndex(({ id }) => id === new URLSearchParams(query).get('marker')) + 1;
    return all.slice(from, from + 7);
  };
  expect(await everyPage(page)).toEqual(all);
});

test('one that ignores the marker is not read for ever', async () => {
  await expect(everyPage(async () => all)).rejects.toThrow('does not follow its marker');
});
