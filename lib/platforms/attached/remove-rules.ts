import type Docker from 'dockerode';
import { HarnessError } from '../../core/errors/errors.ts';
import { exec } from '../docker/api/exec.ts';
import { RULES } from '../docker/network/nft-rules.ts';

/**
 * A script that removes all our rules from the network namespace that it runs in, and prints any
 * that remain. Our rules are recognised by name.
 */
export const REMOVE_RULES = `
ours() { nft list tables | grep ' ${RULES}'; }
ours | while read -r table family name; do nft delete table "$family" "$name"; done
! ours
`;

/** Removes all our rules. Rejects with the remaining rules if there are any. */
export async function removeRules(docker: Docker, helper: Docker.Container): Promise<void> {
  const { exitCode, output } = await exec(docker, helper, ['sh', '-c', REMOVE_RULES]);
  if (exitCode === 0) return;
  throw new HarnessError(
    'RULES',
    `rules are left in the network of a container: ${output.trim() || `code ${exitCode}`}`,
    { hint: 'Restart that container to remove them: docker compose restart <service>.' },
  );
}
