import type { Configuration } from './configuration.ts';

/** The part of a visited configuration that determines the register's possible values. */
export interface Visited {
  readonly state: number;
  readonly openTaken: OpenTaken;
}

/** One bit per open step, as in `Configuration.openTaken`. */
type OpenTaken = readonly number[];

/** Size estimates for a string with its Map entry (without its characters), an array, and a Map. */
const BYTES_PER_ENTRY = 96;
const BYTES_PER_SET = 48;
const BYTES_PER_FRONT = 256;

const nothingTaken: readonly OpenTaken[] = [[]];

/**
 * The visited configurations. The search continues from each one only on its first visit.
 *
 * This is the graph search of Lowe, "Testing for linearizability" (2017): two partial
 * linearizations with the same steps and the same value have the same continuations. They have the
 * same definite steps if they have the same front and the same steps that may be next. A
 * configuration that took a subset of another's open steps has all of the other's continuations, so
 * the other is pruned too.
 */
export class Memo {
  /** An estimate of the memory that grows with the search. */
  bytes = 0;
  readonly #fronts: Map<string, readonly OpenTaken[]>[] = [];

  /**
   * Records a configuration. Returns false if a visited one already has all of its continuations.
   */
  add(configuration: Configuration): boolean {
    const { openTaken } = configuration;
    const visited = this.#at(configuration.front);
    const text = textOf(configuration);
    const known = visited.get(text);
    if (known?.some((taken) => isWithin(taken, openTaken))) return false;
    if (known === undefined) this.bytes += BYTES_PER_ENTRY + 2 * text.length;
    if (openTaken.length === 0) {
      visited.set(text, nothingTaken);
      return true;
    }
    this.bytes += BYTES_PER_SET + 8 * openTaken.length;
    const rest = known?.filter((taken) => !isWithin(openTaken, taken)) ?? [];
    visited.set(text, [...rest, [...openTaken]]);
    return true;
  }

  /** The furthest front that the search reached. */
  get furthest(): number {
    return this.#fronts.length - 1;
  }

  /**
   * Every visited configuration with the furthest front, except those that another one subsumes.
   */
  *atFurthest(): Generator<Visited> {
    for (const [text, sets] of this.#fronts.at(-1) ?? []) {
      const state = text.charCodeAt(0) + text.charCodeAt(1) * 0x1_0000;
      for (const openTaken of sets) yield { state, openTaken };
    }
  }

  #at(front: number): Map<string, readonly OpenTaken[]> {
    const known = this.#fronts[front];
    if (known !== undefined) return known;
    const visited = new Map<string, readonly OpenTaken[]>();
    this.#fronts[front] = visited;
    this.bytes += BYTES_PER_FRONT;
    return visited;
  }
}

const isWithin = (one: ArrayLike<number>, other: ArrayLike<number>): boolean => {
  for (let unit = 0; unit < one.length; unit += 1) {
    if (((one[unit] ?? 0) & ~(other[unit] ?? 0)) !== 0) return false;
  }
  return true;
};

/**
 * Encodes the state and the definite steps that may be next, in two UTF-16 units each. It is exact,
 * not a hash.
 */
function textOf(configuration: Configuration): string {
  const { end, state } = configuration;
  const units = [state & 0xffff, state >>> 16];
  for (let index = configuration.after(end); index !== end; index = configuration.after(index)) {
    if (!configuration.isMinimal(configuration.step(index))) break;
    units.push(index & 0xffff, index >>> 16);
  }
  return fromUnits(units);
}

/** V8 limits the number of arguments in one call. */
const UNITS_PER_CALL = 8_192;

function fromUnits(units: number[]): string {
  if (units.length <= UNITS_PER_CALL) return String.fromCharCode.apply(undefined, units);
  return fromUnits(units.slice(0, UNITS_PER_CALL)) + fromUnits(units.slice(UNITS_PER_CALL));
}
