import { definitionOf } from '../../../core/deployment/plan.ts';
import type { SettingsSearch } from '../../../protocols/discovery.ts';
import { firstOf } from '../../../protocols/servers.ts';
import { credentialOf } from '../../credentials.ts';
import { runFiles } from '../../run-files.ts';
import type { FoundCluster } from '../findings.ts';
import { tlsLine } from './certificates.ts';
import { acceptedLogins, accessTo, type LoginSearch, loginLines } from './logins.ts';
import type { Listener } from './project.ts';
import { trySystem } from './try-system.ts';

/** What a protocol gets to find the further settings of a system whose servers are known. */
export function settingsSearch(
  cluster: FoundCluster,
  nodes: readonly Listener[],
  search: LoginSearch,
): SettingsSearch {
  const { read, machines } = search;
  return {
    node: accessTo(firstOf(nodes), {}, search),
    files: runFiles(read, nodes, () => machines),
    credential: (reference) => credentialOf(reference, nodes.map(definitionOf), read),
    logins: async function* () {
      for await (const login of acceptedLogins([firstOf(nodes)], search)) {
        const lines = loginLines(login, nodes, search);
        if (lines !== undefined) yield lines;
      }
    },
    tlsLine: (isAccepted) => tlsLine(read, firstOf(nodes).identity, isAccepted),
    attempt: async (more, workload) => {
      const protocol = { ...cluster.protocol, ...(workload && { workload, load: {} }) };
      const lines = [...cluster.lines, ...more];
      return (await trySystem({ ...cluster, protocol, lines }, search)).problem;
    },
  };
}
