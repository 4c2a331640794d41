import { expect, test } from 'vitest';
import { mapConcurrently } from './map-concurrently.ts';

/** Tasks that end when the test releases them. */
function held() {
  const begun: string[] = [];
  const ends = new Map<string, PromiseWithResolvers<string>>();
  const act = (name: string): Promise<string> => {
    begun.push(name);
    const end = Promise.withResolvers<string>();
    ends.set(name, end);
    return end.promise;
  };
  return { begun, act, end: (name: string) => ends.get(name) };
}

test('at most the given number of tasks run at a time, and tasks and results keep their order', async () => {
  const { begun, act, end } = held();
  const all = mapConcurrently(2, ['a', 'b', 'c'], act);
  expect(begun).toEqual(['a', 'b']);
  end('b')?.resolve('B');
  await expect.poll(() => begun).toEqual(['a', 'b', 'c']);
  end('c')?.resolve('C');
  end('a')?.resolve('A');
  expect(await all).toEqual(['A', 'B', 'C']);
});

test('after a failure no task starts, and the error is thrown when the running ones have ended', async () => {
  const { begun, act, end } = held();
  let over = 'no';
  const all = mapConcurrently(2, ['a', 'b', 'c'], act).finally(() => {
    over = 'yes';
  });
  end('a')?.reject(new Error('a broke'));
  await new Promise(setImmediate);
  expect(over).toBe('no');
  end('b')?.resolve('B');
  await expect(all).rejects.toThrow('a broke');
  expect(begun).toEqual(['a', 'b']);
});
