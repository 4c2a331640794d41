import type { Clock } from '../../core/async/clock.ts';
import { codeOf, messageOf } from '../../core/errors/errors.ts';
import type { DataModel } from '../../core/model/system.ts';
import type { LaterLogins } from './login.ts';

const EVERY_MS = 1_000;
/** A login takes many round trips. With more time, `until: served` could heal a fault before a login is late. */
const WITHIN_MS = 3_000;

/**
 * A connected client knows all monitors, and needs none for a while. A new one needs `mon_host`, a quorum and its key.
 * So new clients log in beside the load, and the first client of each workload is down while none succeeds.
 * One alone may fail by chance, because librados tries only some of the addresses at a time.
 */
export function withNewClients(
  logins: () => Pick<LaterLogins, 'logInAgain' | 'readFiles'>,
): (model: DataModel) => DataModel {
  let startedAt = Number.NEGATIVE_INFINITY;
  /** The start of the first attempt after the last success. */
  let waitingSince: number | undefined;
  let refusal: string | undefined;
  const attempt = async (clock: Clock): Promise<void> => {
    startedAt = clock.now();
    waitingSince ??= startedAt;
    try {
      await logins().logInAgain();
      [waitingSince, refusal] = [undefined, undefined];
    } catch (error) {
      refusal = codeOf(error) === 'REFUSED' ? messageOf(error) : undefined;
    }
  };
  const isLate = (clock: Clock, withinMs: number): boolean => {
    if (clock.now() - startedAt >= EVERY_MS) void attempt(clock);
    return waitingSince !== undefined && clock.now() - waitingSince > withinMs;
  };
  return (model) => ({
    ...model,
    prepare: async (machines, settings) => {
      await logins().readFiles();
      await model.prepare(machines, settings);
    },
    open: (machines, options) => {
      const client = model.open(machines, options);
      if (options.clientIndex > 0) return client;
      return {
        ...client,
        invoke: async (operation) => {
          if (!isLate(options.clock, Math.max(WITHIN_MS, options.timeoutMs)))
            return client.invoke(operation);
          const message = `a new client cannot connect: ${refusal ?? 'no quorum answers at mon_host'}`;
          return { type: 'fail', error: { code: 'NO_NEW_CLIENT', message } };
        },
      };
    },
  });
}
