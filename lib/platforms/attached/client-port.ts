import type { AttachedService } from '../../core/cluster/attached-project.ts';

interface OfNetwork {
  /** The listening ports of its network namespace. */
  readonly ofNetwork: readonly number[];
  /** Whether it is the only container in that namespace. */
  readonly isAlone: boolean;
}

/**
 * The port that clients of a service use: the lowest that it both declares and listens on, or else
 * the lowest that it listens on. Undefined if it is not known to listen; declaring is not enough.
 *
 * @param own the ports that it listens on itself; undefined if this user may not see them
 */
export function clientPort(
  { ports: declared }: Pick<AttachedService, 'ports'>,
  own: readonly number[] | undefined,
  { ofNetwork, isAlone }: OfNetwork,
): number | undefined {
  const listening = own ?? ofNetwork;
  const both = declared.find((port) => listening.includes(port));
  return both ?? (own !== undefined || isAlone ? listening[0] : undefined);
}
