import type { FileKind } from '../../../core/product/file-kind.ts';
import { amountOf, HAPROXY_TIMES } from '../units.ts';

/**
 * Longer than any fault, and than any client of a run stays idle. In microseconds, like
 * HAPROXY_TIMES.
 */
const LONGEST_IDLE_US = 60_000_000;

/** Runs cannot test a long idle timeout, because no connection is idle for that long. */
export const untestedIdleTimeouts: NonNullable<FileKind['untestable']> = (name, values) => {
  if (!/^timeout (client|server|tunnel|http-keep-alive)$/.test(name)) return undefined;
  const times = values.map((value) => amountOf(value, HAPROXY_TIMES, 'ms') ?? 0);
  return times.every((time) => time >= LONGEST_IDLE_US)
    ? 'no connection in a run is idle for that long'
    : undefined;
};
