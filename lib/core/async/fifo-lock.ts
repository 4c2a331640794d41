import type { Clock } from './clock.ts';

/** A first-in, first-out lock with a timeout. A caller that times out leaves nothing behind. */
export class FifoLock {
  readonly #waiting = new Set<() => void>();
  #taken = false;

  /**
   * Returns whether the lock was acquired within `ms`. If so, the caller must release it with
   * `pass`.
   */
  take(clock: Clock, ms: number): Promise<boolean> {
    return new Promise((resolve) => {
      if (!this.#taken) {
        this.#taken = true;
        resolve(true);
        return;
      }
      const begin = () => {
        cancel();
        resolve(true);
      };
      const cancel = clock.alarm(ms, () => {
        this.#waiting.delete(begin);
        resolve(false);
      });
      this.#waiting.add(begin);
    });
  }

  pass(): void {
    const [next] = this.#waiting;
    this.#taken = next !== undefined;
    if (next === undefined) return;
    this.#waiting.delete(next);
    next();
  }
}
