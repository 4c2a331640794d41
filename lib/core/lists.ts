/** The sum of numbers, or of one number of each item. */
export function sum(numbers: Iterable<number>): number;
export function sum<T>(items: Iterable<T>, numberOf: (item: T) => number): number;
export function sum<T>(items: Iterable<T>, numberOf: (item: T) => number = Number): number {
  let total = 0;
  for (const item of items) total += numberOf(item);
  return total;
}

/** The middle value, or the mean of the two middle ones. Values may be infinite. */
export function median(values: readonly number[], ifEmpty: number = 0): number {
  const sorted = Float64Array.from(values).sort();
  const middle = (sorted.length - 1) / 2;
  const [low, high] = [sorted[Math.floor(middle)], sorted[Math.ceil(middle)]];
  return low === undefined || high === undefined ? ifEmpty : (low + high) / 2;
}

/** One item for each key, in the order in which the keys first appear. Of several items, it is the last. */
export const distinct = <T>(
  items: readonly T[],
  keyOf: (item: T) => unknown = (item) => item,
): T[] => [...new Map(items.map((item) => [keyOf(item), item])).values()];
