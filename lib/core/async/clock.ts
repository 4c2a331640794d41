/**
 * The only source of time. A real run uses `monotonicClock`, and an in-memory run uses a virtual
 * clock.
 */
export interface Clock {
  /** Monotonic time in milliseconds, with microsecond precision. The origin is arbitrary. */
  now(): number;
  /** Milliseconds since the Unix epoch. For display only, never for measuring. */
  wallTime(): number;
  /** Calls `ring` once after `ms`. Returns a function that cancels the alarm. */
  alarm(ms: number, ring: () => void): () => void;
  /** Resolves after `ms`; rejects with the signal's reason if that aborts first. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** Builds `sleep` from `alarm`. */
export function sleepBy(alarm: Clock['alarm']): Clock['sleep'] {
  return (ms, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const abort = () => {
        cancel();
        reject(signal?.reason);
      };
      const cancel = alarm(ms, () => {
        signal?.removeEventListener('abort', abort);
        resolve();
      });
      signal?.addEventListener('abort', abort, { once: true });
    });
}

const alarm: Clock['alarm'] = (ms, ring) => {
  // Node.js truncates fractions. The timer would fire early, and a caller that waits for a given
  // time would sleep twice.
  const timer = setTimeout(ring, Math.max(0, Math.ceil(ms)));
  return () => clearTimeout(timer);
};

/** The kernel's CLOCK_MONOTONIC: all containers of one kernel share it. */
export const monotonicClock: Clock = {
  now: () => Number(process.hrtime.bigint() / 1_000n) / 1_000,
  wallTime: () => Date.now(),
  alarm,
  sleep: sleepBy(alarm),
};
