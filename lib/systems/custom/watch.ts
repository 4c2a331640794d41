import type { Host, Machine } from '../../core/cluster/machine.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Observation, Redundancy, System, Watcher } from '../../core/model/system.ts';
import type { ProductDefinition } from './definition.ts';
import { failureOf, reasonOf } from './error-reason.ts';

/** A slower response counts as no response. */
const ANSWER_WITHIN_MS = 500;

/** The observation of an unreachable node. The thrown error is the only known reason. */
const unreachable = (poll: string): Observation => ({
  reachable: false,
  role: 'none',
  members: [],
  error: poll,
  state: { look: poll },
});

const silent = (error: unknown): Observation => unreachable(reasonOf(error).message);

/**
 * The error handler during cluster startup. A bug in the definition is thrown at once. Any other
 * error is recorded with its location, because it may be a bug too.
 */
export function duringStartup(error: unknown): Observation {
  if (error instanceof UsageError) throw error;
  return unreachable(failureOf('poll', error));
}

/** Watches one node by polling it with the definition's function. */
export const watchNode =
  (poll: ProductDefinition['poll'], otherwise = silent) =>
  (machine: Machine, all: readonly Host[]): Watcher => ({
    observe: async () => {
      try {
        const {
          role = 'none',
          members = [machine.name],
          state = {},
        } = await poll(machine, all, AbortSignal.timeout(ANSWER_WITHIN_MS));
        return { reachable: true, role, members, state };
      } catch (error) {
        return otherwise(error);
      }
    },
    [Symbol.asyncDispose]: async () => undefined,
  });

const reasonIn = (observations: ReadonlyMap<string, Observation>): string => {
  const why = observations.values().find(({ reachable }) => !reachable)?.state['look'];
  return why === undefined ? '' : ` (${why})`;
};

/** Wraps a custom `redundancy`, and appends the error of an unreachable node to its detail. */
export const withReason =
  (redundancy: System['redundancy']): System['redundancy'] =>
  (observations) => {
    const { full, detail } = redundancy(observations);
    return { full, detail: full ? detail : `${detail}${reasonIn(observations)}` };
  };

/**
 * The default redundancy. It is full if all nodes respond, exactly one is primary (if there are
 * roles), and each lists all members (if any lists others).
 */
export function defaultRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations.values()];
  const answering = seen.filter(({ reachable }) => reachable);
  const primaries = seen.filter(({ role }) => role === 'primary').length;
  const hasRoles = seen.some(({ role }) => role === 'primary' || role === 'replica');
  const names = [...observations.keys()];
  const together = seen.filter(({ members }) => names.every((one) => members.includes(one))).length;
  const namesOthers = seen.some(({ members }) => members.length > 1);
  const lacks = [
    ...(answering.length < seen.length
      ? [`${answering.length} of ${seen.length} respond${reasonIn(observations)}`]
      : []),
    ...(hasRoles && primaries !== 1 ? [`${primaries} primaries`] : []),
    ...(namesOthers && together < seen.length
      ? [`${together} of ${seen.length} see all others`]
      : []),
  ];
  return {
    full: lacks.length === 0,
    detail: lacks.length === 0 ? `all ${seen.length} respond` : lacks.join(', '),
  };
}
