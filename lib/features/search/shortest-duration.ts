/** The shortest fault that is tried. Verifying a fault takes about this long. */
const LEAST_MS = 500;

/** The search stops when the failing time is within this factor of a time that did not fail. */
const CLOSE = 1.25;

/**
 * Finds the shortest duration that still fails, to within 25 %. It tries the minimum first, which
 * is often enough, and then bisects. `lastsMs` must be known to fail. Durations are rounded to 0.1
 * s.
 */
export async function shortest(
  lastsMs: number,
  shows: (lastsMs: number) => Promise<boolean>,
): Promise<number> {
  if (lastsMs <= LEAST_MS) return lastsMs;
  if (await shows(LEAST_MS)) return LEAST_MS;
  let tooShort = LEAST_MS;
  let enough = lastsMs;
  while (enough / tooShort > CLOSE) {
    const tried = Math.round(Math.sqrt(tooShort * enough) / 100) * 100;
    if (tried <= tooShort || tried >= enough) return enough;
    if (await shows(tried)) enough = tried;
    else tooShort = tried;
  }
  return enough;
}
