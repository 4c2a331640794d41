/** HTML that is safe to insert, because `html` made it. */
export class Html {
  readonly markup: string;

  constructor(markup: string) {
    this.markup = markup;
  }
}

type Part = Html | string | number | readonly Part[] | undefined;

/** A template that escapes every value that is not already Html. Undefined inserts nothing. */
export function html(strings: TemplateStringsArray, ...parts: readonly Part[]): Html {
  const markup = strings.reduce((before, text, i) => `${before}${render(parts[i - 1])}${text}`);
  return new Html(markup);
}

/** Marks our own text, such as the style sheet, as safe. Never pass it a string from a history. */
export function trusted(markup: string): Html {
  return new Html(markup);
}

/**
 * A value as JSON for a script element. `<` is escaped, so that no string can close the element.
 */
export function jsonMarkup(value: unknown): Html {
  return new Html(JSON.stringify(value).replaceAll('<', '\\u003c'));
}

function render(part: Part): string {
  if (part === undefined) return '';
  if (part instanceof Html) return part.markup;
  if (typeof part === 'string') return escapeText(part);
  if (typeof part === 'number') return `${part}`;
  return part.map(render).join('');
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes for text and for quoted attributes. Control characters from logs become visible. */
function escapeText(text: string): string {
  return text
    .replace(/[&<>"']/g, (character) => entities[character] ?? '')
    .replace(/\p{Cc}/gu, (character) => (/[\t\n]/.test(character) ? character : '\uFFFD'));
}
