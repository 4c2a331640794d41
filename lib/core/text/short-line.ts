const LONGEST = 200;

/** Truncates a long line for display. The full line remains in its file. */
export function shortLine(text: string, most: number = LONGEST): string {
  return text.length > most ? `${text.slice(0, most)}… (${text.length} characters)` : text;
}

/** Truncates each line of a text. */
export const shortLines = (text: string, most: number = LONGEST): string =>
  text
    .split('\n')
    .map((line) => shortLine(line, most))
    .join('\n');
