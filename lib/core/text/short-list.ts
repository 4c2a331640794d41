/** Joins names with commas. A long list is cut to its first names and the number of the others. */
export function shortList(names: readonly string[], most = 8): string {
  const more = names.length > most ? ` and ${names.length - most} more` : '';
  return `${names.slice(0, most).join(', ')}${more}`;
}
