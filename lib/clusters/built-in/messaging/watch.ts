import { z } from 'zod';
import type { Host, Machine } from '../../../model/cluster/machine.ts';
import type { Observation, Redundancy, States, Watcher } from '../../../model/scenario/system.ts';
import { unreachable } from '../../../protocols/polling.ts';
import { type GatewayConnection, openGatewayConnection } from '../clients/gateway-connection.ts';
import { CALLERS, LINES_PORT } from './names.ts';

/** A process that has not reported its state within this time counts as unreachable. */
const ANSWER_WITHIN_MS = 500;

/** Twice the interval between pings that time out. See images/messaging/rpc-callers.py. */
const SILENT_AFTER_S = 3;

const stateSchema = z.object({ broker: z.string().nullable() });
const pongsSchema = z.object({
  servers: z.record(z.string(), z.number().nullable()),
  echo: z.number().nullable(),
});

export type Pongs = z.infer<typeof pongsSchema>;

/**
 * Polls one machine with two requests. Its own process reports that it is alive, and which broker
 * node it uses. The callers report whether it replies to pings. All servers are equal and have no
 * role.
 */
export function watchMessaging(machine: Machine, all: readonly Machine[]): Watcher {
  const callers = all.find(({ name }) => name === CALLERS);
  if (callers === undefined) throw new RangeError(`messaging runs without ${CALLERS}`);
  const asked = openLine(callers);
  const own = openLine(machine);
  return {
    observe: async () => {
      if (machine === callers) {
        const pongs = await asked.ask({ do: 'pongs' }, pongsSchema);
        if (pongs === undefined) return unreachable;
        return { ...reachable(machine), state: { answered: receivesEcho(pongs) } };
      }
      const [state, pongs] = await Promise.all([
        own.ask({ do: 'state' }, stateSchema),
        asked.ask({ do: 'pongs' }, pongsSchema),
      ]);
      if (state === undefined) return unreachable;
      return { ...reachable(machine), answers: answersOf(machine.name, pongs), state };
    },
    [Symbol.asyncDispose]: async () => {
      asked.close();
      own.close();
    },
  };
}

export const MESSAGING_STATES: States = { answered: ['true', 'false'], broker: 'any' };

const reachable = ({ name }: Host): Observation => ({
  reachable: true,
  role: 'none',
  members: [name],
  state: {},
});

/** Whether the callers receive their own echo through the broker. */
const receivesEcho = ({ echo }: Pongs): boolean => isFresh(echo);

/**
 * Whether a server replies to pings. Null (unknown) if the callers do not even receive their own
 * echo.
 */
export function answersOf(server: string, pongs: Pongs | undefined): boolean | null {
  if (pongs === undefined) return null;
  const answers = isFresh(pongs.servers[server] ?? null);
  return answers || receivesEcho(pongs) ? answers : null;
}

const isFresh = (secondsAgo: number | null): boolean =>
  secondsAgo !== null && secondsAgo < SILENT_AFTER_S;

const openLine = (host: Host): GatewayConnection =>
  openGatewayConnection(host, LINES_PORT, ANSWER_WITHIN_MS);

/** Redundancy is full if every server replies to pings, and the callers receive their echo. */
export function messagingRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const silent = [...observations].filter(
    ([, { answers, state }]) => (answers ?? state['answered']) !== true,
  );
  const { size } = observations;
  const names = silent.map(([name, { reachable: lives }]) => `${name}${lives ? '' : ' (gone)'}`);
  return {
    full: silent.length === 0,
    detail: `${size - silent.length} of ${size} reply to pings${names.length === 0 ? '' : `; not: ${names.join(', ')}`}`,
  };
}
