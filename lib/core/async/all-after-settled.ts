/**
 * Like Promise.all, but it rejects only after all promises have settled. Cleanup then never races
 * with work that is still creating resources.
 */
export async function allAfterSettled<T extends readonly unknown[] | []>(
  promises: T,
): Promise<{ -readonly [K in keyof T]: Awaited<T[K]> }> {
  await Promise.allSettled(promises);
  return await Promise.all(promises);
}
