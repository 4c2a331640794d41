import type { Observation, Redundancy } from '../../core/model/system.ts';

/**
 * Redundancy is full if there is one primary, every other server is its replica with the link up,
 * and every sentinel reports that primary and sees all others. Only machines that run a sentinel
 * report sentinel state.
 */
export function redisRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const all = [...observations];
  const seen = all.filter(([, { state }]) => state['server'] !== NO_SERVER);
  const primaries = seen.filter(([, { role }]) => role === 'primary').map(([name]) => name);
  const [primary = 'none'] = primaries;
  const linked = seen.filter(([, observation]) => follows(observation, primary));
  const sentinels = all.filter(([, { state }]) => state['sentinel'] !== undefined);
  const agreed = sentinels.filter(([, { state }]) =>
    agrees(state, { primary, sentinels: sentinels.length - 1, replicas: seen.length - 1 }),
  );
  const [other, view] = sentinels.find((one) => !agreed.includes(one)) ?? [];
  const { sentinel: named, seesSentinels, seesReplicas } = view?.state ?? {};
  const dissent =
    seesSentinels === undefined
      ? ''
      : ` (${other} names ${named}, and reaches ${seesSentinels} of the other sentinels and ${seesReplicas} of the replicas)`;
  const heard = observations.get(primary)?.members.length === seen.length;
  return {
    full:
      primaries.length === 1 &&
      heard &&
      linked.length === seen.length - 1 &&
      agreed.length === sentinels.length,
    detail: `primary ${primaries.join(' and ') || 'none'}; ${linked.length} of ${seen.length - 1} replicas linked; ${agreed.length} of ${sentinels.length} sentinels agree${dissent}`,
  };
}

const follows = ({ role, state }: Observation, primary: string): boolean =>
  role === 'replica' && state['of'] === primary && state['link'] === 'up';

interface Wanted {
  readonly primary: string;
  /** The number of other sentinels. */
  readonly sentinels: number;
  readonly replicas: number;
}

const agrees = (state: Observation['state'], wanted: Wanted): boolean =>
  state['sentinel'] === wanted.primary &&
  state['masterFlags'] === 'master' &&
  state['seesSentinels'] === wanted.sentinels &&
  state['seesReplicas'] === wanted.replicas;

/** The state `server` of a machine that runs only a sentinel. */
export const NO_SERVER = 'none';
