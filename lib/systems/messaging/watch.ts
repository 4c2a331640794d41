import { z } from 'zod';
import { type GatewayLine, openGatewayLine } from '../../core/gateway-line.ts';
import type { Host, Machine } from '../../core/machine.ts';
import type { Observation, Redundancy, Watcher } from '../../core/system.ts';
import { CALLERS, LINES_PORT } from './names.ts';

/** Who has not said what he is within this counts as unreachable. */
const ANSWER_WITHIN_MS = 500;

/** Twice the time from one ping to the next where none is answered: images/messaging/rpc-callers.py. */
const SILENT_AFTER_S = 3;

const stateSchema = z.object({ broker: z.string().nullable() });
const pongsSchema = z.object({
  servers: z.record(z.string(), z.number().nullable()),
  echo: z.number().nullable(),
});

export type Pongs = z.infer<typeof pongsSchema>;

/**
 * Watches one machine by two questions: its own process says whether it lives, and with which broker
 * it is connected; the callers say whether it answers who calls it by name. No role: servers are equal.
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
        return { ...reachable(machine), state: { answered: hears(pongs) } };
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

const unreachable: Observation = { reachable: false, role: 'none', members: [], state: {} };

const reachable = ({ name }: Host): Observation => ({
  ...{ reachable: true, role: 'none', members: [name], state: {} },
});

/** Whether the callers are answered at all: by themselves, through the broker. */
const hears = ({ echo }: Pongs): boolean => isFresh(echo);

/** Whether a server answers; null where nobody can tell, as who asks hears nobody, himself included. */
export function answersOf(server: string, pongs: Pongs | undefined): boolean | null {
  if (pongs === undefined) return null;
  const answers = isFresh(pongs.servers[server] ?? null);
  return answers || hears(pongs) ? answers : null;
}

const isFresh = (secondsAgo: number | null): boolean =>
  secondsAgo !== null && secondsAgo < SILENT_AFTER_S;

const openLine = (host: Host): GatewayLine => openGatewayLine(host, LINES_PORT, ANSWER_WITHIN_MS);

/** Full: whoever is called by name answers, and the callers are there to tell. */
export function messagingRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const silent = [...observations].filter(
    ([, { answers, state }]) => (answers ?? state['answered']) !== true,
  );
  const { size } = observations;
  const names = silent.map(([name, { reachable: lives }]) => `${name}${lives ? '' : ' (gone)'}`);
  return {
    full: silent.length === 0,
    detail: `${size - silent.length} of ${size} answer who calls them by name${names.length === 0 ? '' : `; not: ${names.join(', ')}`}`,
  };
}
