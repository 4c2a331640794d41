import { serialQueue } from '../../core/async/serial-queue.ts';
import type { HealthCheck } from '../../core/cluster/health-check.ts';
import type { Host } from '../../core/cluster/machine.ts';
import { pathOf } from '../../core/deployment/plan.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { unreadableField } from '../../core/errors/unreadable-answer.ts';
import type { Members } from '../members.ts';
import { firstOf, rotated, type Server } from '../servers.ts';
import { FIRST_ANSWER_WITHIN_MS } from './account.ts';
import { send } from './api.ts';
import type { Cloud } from './cloud.ts';
import { validation } from './keystone/identity.ts';

/** Checks that each node issues a token, and that the next node can decrypt it, and the one from before the faults. */
export function tokenChecks(
  { name, nodes, mask }: Members,
  { account, keystoneAt }: Cloud,
  inRun: Host,
): readonly HealthCheck[] {
  const statusAt = async (node: Server, token: string): Promise<number> =>
    (await send([await keystoneAt(node, inRun)], validation(token), FIRST_ANSWER_WITHIN_MS)).status;
  let padding = '';
  const isRefusedBy = async (other: Server, issuer: Server, token: string): Promise<boolean> => {
    // Keystone caches a token by its text, and then needs no key. Base64's padding gives the same token a new text.
    padding += '=';
    for (const text of [token + padding, token]) {
      // If the other node is down, its own check says so.
      if (![401, 404].includes(await statusAt(other, text).catch(() => 0))) return false;
      // The issuer too refuses an expired or revoked token, or padding that its provider does not allow.
      if ((await statusAt(issuer, text)) === 200) return true;
    }
    return false;
  };
  /** A cache answers for a token whose key is gone, until that entry expires. */
  const isOnlyCached = async (node: Server, old: string, fresh: string): Promise<boolean> =>
    [401, 404].includes(await statusAt(node, old + padding)) &&
    (await statusAt(node, fresh + padding)) === 200 &&
    (await statusAt(node, old)) === 200;
  // The load is running, and a login at every node at once may take all workers from it.
  const inTurn = serialQueue();
  return nodes.map((node) => {
    let first: string | undefined;
    const ask = async (): Promise<string | undefined> => {
      const { id } = await account.logIn([await keystoneAt(node, inRun)]);
      first ??= id;
      const next = firstOf(rotated(nodes, nodes.indexOf(node) + 1));
      for (const token of new Set([id, first]))
        if (await isRefusedBy(next, node, token))
          return `${next.id} refuses a valid token of ${node.id}; compare their Fernet keys`;
      if (first !== id && (await isOnlyCached(node, first, id)))
        return `${node.id} refuses a valid token of its own unless it is cached; its Fernet key is gone`;
      return undefined;
    };
    const check: HealthCheck['check'] = () =>
      inTurn(ask).then(
        (problem) => (problem === undefined ? undefined : { problem, code: 'refused-token' }),
        (error: unknown) => ({
          problem: `a login at ${node.id} fails: ${mask(messageOf(error))}`,
          ...unreadableField(error),
        }),
      );
    return { name: `${name}/tokens`, needs: [pathOf(node)], check };
  });
}
