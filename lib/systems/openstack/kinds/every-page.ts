/** So small that the lists of an ordinary run have several pages. */
const PAGE_SIZE = 20;

/**
 * A list of any of OpenStack's APIs: each page begins after the last entry of the one before. Only an empty page
 * ends it, as a service may give fewer than it was asked for.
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
      throw new Error('the list does not follow its marker');
    all.push(...found);
  }
}
