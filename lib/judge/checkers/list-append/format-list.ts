const SHOWN = 3;

/** Formats a list for explanations. Only its last elements are shown. */
export function formatList(list: readonly number[]): string {
  const last = list.slice(-SHOWN).join(', ');
  return list.length > SHOWN ? `[.. ${last}]` : `[${last}]`;
}
