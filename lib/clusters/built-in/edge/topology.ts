import { z } from 'zod';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, relativeToPackage } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import type { System } from '../../../model/scenario/system.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { retriesOptions, withRetries } from '../../../model/scenario/with-tcp-retries.ts';
import { listFolder } from '../../config-files/list-folder.ts';
import { edgeRequests } from './clients/requests.ts';
import { formEdge, stopEdge } from './form.ts';
import { lvs } from './lvs.ts';
import { EDGE, edgeVersions, FILES } from './names.ts';
import { edgePlans } from './plan.ts';
import { EDGE_STATES, edgeRedundancy, watchEdge } from './watch.ts';

const optionsSchema = z.strictObject({
  machines: z
    .int()
    .exactOptional()
    .describe(
      '2 or 3 machines, each with keepalived, HAProxy and nginx. 2 needs a config folder with two servers. Default: 3.',
    ),
  balance: z
    .enum(['http', 'tcp', 'lvs'])
    .exactOptional()
    .describe(
      'Whether HAProxy balances at layer 7 (http) or layer 4 (tcp). With lvs, two directors balance in the kernel instead, and the system is called lvs. Default: http.',
    ),
  preempt: z
    .boolean()
    .exactOptional()
    .describe(
      'Whether the first machine takes the virtual IP back when it returns. Default: true.',
    ),
  addresses: z
    .array(z.enum(['business', 'database']))
    .readonly()
    .exactOptional()
    .describe('The virtual IPs, each with a VRRP instance. Default: business.'),
  resolvers: z
    .boolean()
    .exactOptional()
    .describe(
      'Whether HAProxy resolves the names of its servers while it runs. The resolvers sections of --config are then kept. It needs balance: http. Default: false.',
    ),
  config: folder
    .optional()
    .describe('Folder with keepalived.conf, haproxy.cfg and nginx.conf. Default: fixtures/edge.'),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files override those of config. Default: no overlays.'),
  ...retriesOptions.shape,
});

/** Options that scenario files cannot set. */
interface InternalOptions {
  /**
   * HAProxy backends whose servers start after the load balancer. Its startup does not wait for
   * them.
   */
  readonly later: readonly string[];
}

export type EdgeOptions = z.output<typeof optionsSchema> & Partial<InternalOptions>;

const SERVERS_OF_FIXTURES = 3;

/**
 * A virtual IP on one of the machines, with HAProxy listening on it and a stateless backend
 * service.
 */
export const edge = versionedRecipe(edgeVersions, {
  word: 'edge',
  options: optionsSchema,
  make: ({ synRetries, tcpRetries2, ...options }: EdgeOptions) =>
    withRetries(options.balance === 'lvs' ? directors(options) : edgeMachines(options), {
      tcp_syn_retries: synRetries,
      tcp_retries2: tcpRetries2,
    }),
});

function directors(options: EdgeOptions): Topology {
  const unused = ['machines', 'addresses', 'resolvers'].find((name) => name in options);
  if (unused === undefined) return lvs(options);
  throw new UsageError(`edge ${unused}: expected balance: http or tcp, found lvs`, {
    hint: 'LVS has two directors, two real servers and one virtual IP.',
  });
}

function edgeMachines({
  machines = SERVERS_OF_FIXTURES,
  balance = 'http',
  preempt = true,
  addresses = ['business'],
  resolvers = false,
  config,
  overlays = [],
  later = [],
}: EdgeOptions): Topology {
  assertMachines(machines, config);
  const files = config ?? fixtureFolder(EDGE);
  assertFiles(files);
  const watch: System['watch'] = (machine, all) => watchEdge(machine, all, addresses);
  const atFirst: System['watch'] = (machine, all) => watchEdge(machine, all, addresses, later);
  const redundancy: System['redundancy'] = (seen) => edgeRedundancy(seen, addresses);
  if (resolvers && balance === 'tcp') {
    throw new UsageError('edge resolvers: expected balance: http, found tcp', {
      hint: 'Remove one of the two settings.',
    });
  }
  const variant = resolvers ? 'edge-resolvers' : balance === 'tcp' ? 'edge-tcp' : undefined;
  const layers = [
    ...(variant === undefined ? [] : [fixtureFolder(`variants/${variant}`)]),
    ...overlays,
  ];
  return {
    name: EDGE,
    settings: {
      machines,
      balance,
      preempt,
      ...(addresses.length === 1 ? {} : { addresses: addresses.join(' ') }),
      config: [files, ...layers].map(relativeToPackage).join(' + '),
    },
    machines: Array.from({ length: machines }, (_, index) => ({
      name: `${EDGE}-${index + 1}`,
      services: edgePlans({
        config: files,
        overlays: layers,
        number: index + 1,
        preempt,
        addresses,
      }),
    })),
    ...(resolvers && { needs: ['name-server'] }),
    systems: [
      {
        name: EDGE,
        form: (placed, options) => formEdge(placed, { watch: atFirst, redundancy }, options),
        stop: stopEdge,
        parts: { nodes: ['haproxy'] },
        watch,
        states: EDGE_STATES,
        redundancy,
        dataModels: { requests: edgeRequests },
      },
    ],
  };
}

function assertMachines(machines: number, config: string | undefined): void {
  if (!Number.isInteger(machines) || machines < 2 || machines > 3) {
    throw new UsageError(`edge machines: expected 2 or 3, found ${machines}`, {
      hint: 'A single machine cannot fail over, and a control plane’s load balancer has at most 3.',
    });
  }
  if (machines === SERVERS_OF_FIXTURES || config !== undefined) return;
  throw new UsageError(
    `edge machines: expected ${SERVERS_OF_FIXTURES} with fixtures/edge, found ${machines}`,
    {
      hint: 'Remove `machines`, or give a `config` folder whose haproxy.cfg names that many servers.',
    },
  );
}

function assertFiles(path: string): void {
  const missing = FILES.filter((name) => !namesIn(path).includes(name));
  if (missing.length === 0) return;
  throw new UsageError(
    `edge config: expected ${FILES.join(', ')} in ${path}, missing: ${missing.join(', ')}`,
    { hint: 'fixtures/edge is an example; a folder of `overlays` needs only what differs.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder('edge', folder, (cause) => `expected a folder of files, ${messageOf(cause)}`);
