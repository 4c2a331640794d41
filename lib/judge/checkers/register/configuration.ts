import { byInvocation, type KeyHistory, NONE, type Step, UNWRITTEN } from './key-history.ts';

/** A saved position of a configuration, for backtracking. */
export interface Mark {
  readonly state: number;
  readonly front: number;
  readonly depth: number;
}

/**
 * A partial linearization: the steps that have been linearized, and the register's value after
 * them.
 *
 * It is changed in place and undone in reverse order, with "lift" and "unlift" on a doubly linked
 * list. This is the search of Wing & Gong (1993), as implemented by Lowe (2017) and Porcupine.
 */
export class Configuration {
  /** The register's value, as a position in the history's `values`. */
  state = UNWRITTEN;
  /** The first definite step, by return time, that is not yet linearized. */
  front = 0;
  readonly history: KeyHistory;
  /** One bit per open step: 1 if it took effect. Each unit has sixteen bits, as in a string. */
  readonly openTaken: Uint16Array;
  readonly #taken: Uint8Array;
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #trail: number[] = [];

  constructor(history: KeyHistory) {
    const { steps, definite } = history;
    this.history = history;
    this.#taken = new Uint8Array(steps.length);
    this.openTaken = new Uint16Array(Math.ceil((steps.length - definite) / 16));
    this.#next = new Int32Array(definite + 1);
    this.#previous = new Int32Array(definite + 1);
    this.#link();
  }

  /** Whether all definite steps are linearized. */
  get complete(): boolean {
    return this.front === this.history.definite;
  }

  /**
   * The sentinel of the list of definite steps. It comes before the first step and after the last.
   */
  get end(): number {
    return this.history.definite;
  }

  /** The next definite step, by invocation time, that is not yet linearized. */
  after(index: number): number {
    return this.#next[index] ?? this.end;
  }

  isTaken(index: number): boolean {
    return this.#taken[index] === 1;
  }

  step(index: number): Step {
    return this.history.steps[index] as Step;
  }

  /** Whether this step may be next: no remaining step returned before it was invoked. */
  isMinimal({ invokedAt }: Step): boolean {
    return !this.complete && invokedAt <= this.step(this.front).returnedAt;
  }

  /** Whether the register's current value allows this step. */
  allows({ requires, refuses }: Step): boolean {
    return (requires === NONE || requires === this.state) && refuses !== this.state;
  }

  /** Linearizes a step next. */
  take(index: number): void {
    const { writes } = this.step(index);
    if (writes !== NONE) this.state = writes;
    this.#taken[index] = 1;
    this.#trail.push(index);
    if (index < this.history.definite) this.#unlink(index);
    else this.#flip(index);
    while (this.front < this.history.definite && this.#taken[this.front] === 1) this.front += 1;
  }

  /**
   * Linearizes all steps that change nothing and may be next.
   *
   * This loses no solution: an order that has such a step later is also valid with the step here.
   */
  takeObservers(): void {
    for (let index = this.after(this.end); index !== this.end; index = this.after(index)) {
      const step = this.step(index);
      if (!this.isMinimal(step)) return;
      if (step.writes === NONE && this.allows(step)) this.take(index);
    }
  }

  mark(): Mark {
    return { state: this.state, front: this.front, depth: this.#trail.length };
  }

  /** Undoes all steps that were linearized after the mark. */
  backTo({ state, front, depth }: Mark): void {
    while (this.#trail.length > depth) {
      const index = this.#trail.pop() as number;
      this.#taken[index] = 0;
      if (index < this.history.definite) this.#relink(index);
      else this.#flip(index);
    }
    this.state = state;
    this.front = front;
  }

  #link(): void {
    const { steps, definite } = this.history;
    const order = Array.from({ length: definite }, (_, index) => index).sort((one, other) =>
      byInvocation(steps[one] as Step, steps[other] as Step),
    );
    let last = this.end;
    for (const index of [...order, this.end]) {
      this.#next[last] = index;
      this.#previous[index] = last;
      last = index;
    }
  }

  #unlink(index: number): void {
    this.#next[this.#previous[index] as number] = this.#next[index] as number;
    this.#previous[this.#next[index] as number] = this.#previous[index] as number;
  }

  #relink(index: number): void {
    this.#next[this.#previous[index] as number] = index;
    this.#previous[this.#next[index] as number] = index;
  }

  #flip(index: number): void {
    const position = index - this.history.definite;
    const unit = position >>> 4;
    this.openTaken[unit] = (this.openTaken[unit] as number) ^ (1 << (position & 15));
  }
}
