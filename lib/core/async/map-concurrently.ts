import { allAfterSettled } from './all-after-settled.ts';

/**
 * Maps items in order, with at most `limit` calls in flight. After a failure no new call starts,
 * and the error is thrown once the running calls have ended.
 */
export async function mapConcurrently<Item, Result>(
  limit: number,
  items: readonly Item[],
  act: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const waiting = [...items.entries()];
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [index, item] = next;
      try {
        results[index] = await act(item);
      } catch (error) {
        waiting.length = 0;
        throw error;
      }
    }
  };
  await allAfterSettled(Array.from({ length: Math.min(limit, items.length) }, work));
  return results;
}
