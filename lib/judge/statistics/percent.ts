/** Formats a probability in percent, rounded down to three significant digits: `97.8 %`. */
export const percentAtLeast = (probability: number): string => inPercent(probability, Math.floor);

/** Formats a probability in percent, rounded up to three significant digits: `25.9 %`. */
export const percentAtMost = (probability: number): string => inPercent(probability, Math.ceil);

/** Rounds in one direction, but ignores floating-point error: 0.07 is 7 % in both directions. */
function inPercent(probability: number, round: (scaled: number) => number): string {
  const percent = Number((probability * 100).toPrecision(12));
  if (percent === 0) return '0 %';
  const scale = 10 ** (2 - Math.floor(Math.log10(percent)));
  return `${Number((round(percent * scale) / scale).toPrecision(3))} %`;
}
