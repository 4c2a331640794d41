/**
 * A reader-writer lock between `docker exec` and `docker pause` of one container. If a container is
 * paused while a process is being started in it, Docker hangs on that container and cannot even
 * remove it.
 */
export class PauseLock {
  readonly #inside = new Set<Promise<unknown>>();
  #closing: Promise<unknown> | undefined;

  /** Runs `visit` once no pause is in progress. Several may run at the same time. */
  async enter<T>(visit: () => Promise<T>): Promise<T> {
    while (this.#closing !== undefined) await this.#closing;
    const visiting = visit();
    const left = visiting.catch(() => 'reported to the caller of enter');
    this.#inside.add(left);
    try {
      return await visiting;
    } finally {
      this.#inside.delete(left);
    }
  }

  /** Runs `freeze` once all visits have ended. New visits wait until it is done. */
  async close<T>(freeze: () => Promise<T>): Promise<T> {
    while (this.#closing !== undefined) await this.#closing;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#closing = promise;
    try {
      await Promise.all(this.#inside);
      return await freeze();
    } finally {
      this.#closing = undefined;
      resolve();
    }
  }
}
