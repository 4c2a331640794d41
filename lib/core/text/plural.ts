/** `1 run`, `2,000 runs`. */
export const plural = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${nounFor(count, noun)}`;

/** `run` or `runs`, without the count. */
export const nounFor = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`);
