import type { HealthCheck } from '../../core/cluster/health-check.ts';
import type { Host } from '../../core/cluster/machine.ts';
import { pathOf } from '../../core/deployment/plan.ts';
import { messageOf } from '../../core/errors/errors.ts';
import type { Members } from '../members.ts';
import { firstOf, rotated, type Server } from '../servers.ts';
import { FIRST_ANSWER_WITHIN_MS } from './account.ts';
import { send } from './api.ts';
import type { Cloud } from './cloud.ts';
import { validation } from './keystone/identity.ts';

/**
 * Checks that each node issues a token, and that the next node accepts the one from before the faults. Clients
 * may miss keys that differ, because one validation by the issuer puts a token back into the shared cache.
 */
export function tokenChecks(
  { name, nodes, mask }: Members,
  { account, keystoneAt }: Cloud,
  inRun: Host,
): readonly HealthCheck[] {
  const statusAt = async (node: Server, token: string): Promise<number> =>
    (await send([await keystoneAt(node, inRun)], validation(token), FIRST_ANSWER_WITHIN_MS)).status;
  return nodes.map((node) => {
    let first: string | undefined;
    // It stays, because this check fills the cache too.
    let refusal: string | undefined;
    const ask = async (): Promise<string | undefined> => {
      const { id } = await account.logIn([await keystoneAt(node, inRun)]);
      first ??= id;
      const next = firstOf(rotated(nodes, nodes.indexOf(node) + 1));
      // If the next node is down, its own check says so. The issuer too refuses an expired or revoked token.
      const isRefused = [401, 404].includes(await statusAt(next, first).catch(() => 0));
      if (isRefused && (await statusAt(node, first)) === 200)
        refusal = `${next.id} refuses a valid token of ${node.id}; compare their Fernet keys`;
      return refusal;
    };
    const check: HealthCheck['check'] = async () => {
      const problem = await ask().catch(
        (error: unknown) => `a login at ${node.id} fails: ${mask(messageOf(error))}`,
      );
      return problem === undefined ? undefined : { problem };
    };
    return { name: `${name}/tokens`, needs: [pathOf(node)], check };
  });
}
