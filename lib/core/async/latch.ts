import type { Clock } from './clock.ts';
import type { ValueOrLate } from './within.ts';

/**
 * A future value that many callers wait for, each with its own timeout. A caller that times out
 * leaves nothing behind. With a promise, each would leave a callback, and all of those would run
 * before the first caller that is still waiting.
 */
export class Latch<T> {
  readonly #waiting = new Set<(value: T) => void>();
  #held: { readonly value: T } | undefined;

  /** The value, if it is available. */
  get value(): T | undefined {
    return this.#held?.value;
  }

  open(value: T): void {
    this.#held = { value };
    for (const notify of this.#waiting) notify(value);
    this.#waiting.clear();
  }

  /** Waits at most `ms` for the value. */
  wait(clock: Clock, ms: number): Promise<ValueOrLate<T>> {
    if (this.#held !== undefined) return Promise.resolve(this.#held);
    return new Promise((resolve) => {
      const notify = (value: T) => {
        cancel();
        resolve({ value });
      };
      const cancel = clock.alarm(ms, () => {
        this.#waiting.delete(notify);
        resolve('late');
      });
      this.#waiting.add(notify);
    });
  }
}
