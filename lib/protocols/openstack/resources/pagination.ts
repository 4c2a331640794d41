/** Small, so that the lists of an ordinary run have several pages. */
const PAGE_SIZE = 20;

/**
 * Reads a paginated OpenStack list. Each page starts after the last entry of the previous one. Only
 * an empty page ends the list, because a service may return fewer entries than requested.
 */
export async function everyPage<T extends { readonly id: string }>(
  page: (query: string) => Promise<readonly T[]>,
): Promise<readonly T[]> {
  const all: T[] = [];
  for (;;) {
    const marker = all.at(-1)?.id;
    const found = await page(
      `limit=${PAGE_SIZE}${marker === undefined ? '' : `&marker=${marker}`}`,
    );
    if (found.length === 0) return all;
    if (found.some(({ id }) => id === marker))
      throw new Error('the API ignores the pagination marker');
    all.push(...found);
  }
}
