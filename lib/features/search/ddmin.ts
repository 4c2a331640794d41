/**
 * Delta debugging: finds a part of a list that still fails, and no longer fails if any one item is
 * removed. The whole list must be known to fail. It follows Zeller and Hildebrandt's ddmin
 * ("Simplifying and Isolating Failure-Inducing Input", 2002).
 */
export async function ddmin<T>(
  all: readonly T[],
  shows: (part: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  let left = all;
  let pieces = Math.min(2, all.length);
  while (left.length > 1) {
    const parts = split(left, pieces);
    const subset = await first(parts, shows);
    if (subset !== undefined) {
      left = subset;
      pieces = Math.min(2, left.length);
      continue;
    }
    // With two parts, each complement is the other part, which was already tried.
    const rests =
      pieces === 2 ? [] : parts.map((part) => left.filter((item) => !part.includes(item)));
    const rest = await first(rests, shows);
    if (rest !== undefined) {
      left = rest;
      pieces = Math.max(pieces - 1, 2);
      continue;
    }
    if (pieces >= left.length) return left;
    pieces = Math.min(2 * pieces, left.length);
  }
  return left;
}

async function first<T>(
  parts: readonly (readonly T[])[],
  shows: (part: readonly T[]) => Promise<boolean>,
): Promise<readonly T[] | undefined> {
  for (const part of parts) if (await shows(part)) return part;
  return undefined;
}

function split<T>(items: readonly T[], pieces: number): readonly (readonly T[])[] {
  return Array.from({ length: pieces }, (_, piece) =>
    items.slice(
      Math.floor((piece * items.length) / pieces),
      Math.floor(((piece + 1) * items.length) / pieces),
    ),
  );
}
