import { existsSync } from 'node:fs';
import { inspect } from 'node:util';
import { withPagePaths } from '../../core/pages.ts';
import { printable } from '../../core/text/printable.ts';

/**
 * Patches the console, so that printed titles, values and paths cannot control the terminal, and cited
 * pages have their full paths.
 */
export function filterConsoleOutput(): void {
  for (const name of ['log', 'error'] as const) {
    const say = console[name].bind(console);
    console[name] = (...reported: readonly unknown[]) =>
      say(...reported.map((one) => (typeof one === 'string' ? filtered(one) : one)));
  }
}

const filtered = (text: string): string => printable(withPagePaths(text, { except: existsSync }));

// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour code begins with ESC
const COLOUR = /(\x1b\[[\d;]*m)/;

/** An argument for the console that keeps its colours. Its writer must have escaped the user's text in it. */
export function coloured(text: string): object {
  const parts = text.split(COLOUR).map((part, index) => (index % 2 === 0 ? filtered(part) : part));
  return { [inspect.custom]: () => parts.join('') };
}
