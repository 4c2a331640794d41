import { z } from 'zod';
import { monotonicClock as clock, monotonicClock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { serialQueue } from '../../core/async/serial-queue.ts';
import { codeOf, HarnessError, messageOf, UsageError } from '../../core/errors/errors.ts';
import { unreadableField } from '../../core/errors/unreadable-answer.ts';
import { RUN_LIMIT } from '../../history/run-limit.ts';
import type { HealthCheck } from '../../model/cluster/health-check.ts';
import type { Host } from '../../model/cluster/machine.ts';
import { pathOf } from '../../model/deployment/plan.ts';
import type { DataModel, FormOptions, System } from '../../model/scenario/system.ts';
import { TLS_ERROR } from '../endpoint.ts';
import { onceCaughtUp } from '../final-read.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem, ServerFails } from '../members.ts';
import { firstOf, rotated, type Server, serverOn } from '../servers.ts';
import { FIRST_ANSWER_WITHIN_MS } from './account.ts';
import { send } from './api.ts';
import { type Cloud, cloudOf } from './cloud.ts';
import { cloudOrders } from './cloud-orders.ts';
import { validation } from './keystone/identity.ts';
import { listProjects, type Projects, projectSet } from './keystone/projects.ts';
import { keystoneHeldTokens, keystoneTokens } from './keystone/tokens.ts';
import { KEYSTONE_STATES, keystoneRedundancy, watchNode } from './keystone/watch.ts';
import type { OpenstackOptions } from './options.ts';

/** A project costs Keystone up to a second on a busy host, and may wait behind a login. */
export const USUAL_LOAD = { ratePerSecond: 1, clients: 4, deadlineMs: 5_000 };

/** A cloud whose nodes are its Keystones. Its clients go where their login file and the catalogue send them. */
export function openstackSystem(members: Members, options: OpenstackOptions): ProtocolSystem {
  const { name } = members;
  if (options.loginFile === undefined && options.password === undefined) {
    throw new UsageError(
      `in the systems, ${name}: expected \`loginFile\` or \`password\`, found neither`,
      {
        hint: 'See docs/reference/protocols/openstack.md#the-login.',
      },
    );
  }
  const cloud = cloudOf(members, options);
  const { identity } = cloud;
  let notes: readonly string[] = [];
  return {
    logIn: (server, inRun) => logInAt(server, inRun, cloud),
    inspect: async (machines, waiting) => {
      await untilEntered(members, () => cloud.enter(firstOf(machines)), waiting);
      notes = bypassNotes(members, cloud, firstOf(machines));
    },
    product: async (machine) => {
      const api = await cloud.keystoneAt(serverOn(members.nodes, machine), machine);
      const { body } = await send([api], { path: '/v3' }, CONNECT_WITHIN_MS);
      const { version } = z
        .object({ version: z.object({ id: z.string() }) })
        .parse(JSON.parse(body));
      return `OpenStack with the identity API ${version.id}`;
    },
    notes: () => notes,
    watch: cloudWatch(members, cloud),
    states: KEYSTONE_STATES,
    minPollIntervalMs: 2_000,
    redundancy: keystoneRedundancy,
    healthChecks: async (machines) => tokenChecks(members, cloud, firstOf(machines)),
    roles: [],
    dataModels: {
      set: whileFollowed(cloudProjects(members, cloud), cloud),
      requests: whileFollowed(keystoneTokens(identity), cloud),
      'held-tokens': whileFollowed(keystoneHeldTokens(identity), cloud),
      orders: whileFollowed(cloudOrders(name, cloud), cloud),
    },
  };
}

async function logInAt(server: Server, inRun: Host, cloud: Cloud): Promise<void> {
  const at = [await cloud.keystoneAt(server, inRun)];
  try {
    await cloud.account.logIn(at);
  } catch (error) {
    cloud.findAgain(server, inRun);
    if (codeOf(error) !== 'ECONNRESET') throw error;
    // After an exception in Keystone, Apache answers 500, and uWSGI closes the connection.
    const { status } = await send(at, { path: '/v3' }, FIRST_ANSWER_WITHIN_MS);
    if (status !== 200) throw error;
    throw new ServerFails(`it answers GET /v3, and drops a login (${messageOf(error)})`);
  }
}

/**
 * Fails every operation while the run's clients cannot follow the catalogue. An endpoint that real clients no longer
 * use proves nothing, whether it serves or not.
 */
const whileFollowed = (model: DataModel, { whyNotFollowed }: Cloud): DataModel => ({
  ...model,
  open: (machines, options) => {
    const client = model.open(machines, options);
    return {
      ...client,
      invoke: async (operation) => {
        const message = whyNotFollowed();
        if (message === undefined) return client.invoke(operation);
        return { type: 'fail', error: { code: RUN_LIMIT, message } };
      },
    };
  },
});

/** A proxy needs a few health checks, and a virtual IP an election. */
const ENTERS_WITHIN_MS = 60_000;

async function untilEntered(
  { name, mask }: Members,
  enter: () => Promise<void>,
  { signal, isHostBusy }: Partial<FormOptions> = {},
): Promise<void> {
  const poll = async (): Promise<PollResult<Error | undefined>> => {
    try {
      await enter();
      return { done: undefined };
    } catch (error) {
      if (error instanceof UsageError) return { done: error };
      const state = mask(messageOf(error));
      if (!TLS_ERROR.test(codeOf(error))) return { state };
      const hint = 'Name the certificate authority in `tls.ca`, or in `cacert` of the login file.';
      return { done: new HarnessError('LOGIN_REFUSED', `${name}: ${state}`, { hint }) };
    }
  };
  const how = { clock: monotonicClock, withinMs: ENTERS_WITHIN_MS, everyMs: 1_000 };
  const refusal = await eventually(`${name} serves at the URLs of its users`, poll, {
    ...how,
    signal,
    isHostBusy,
  });
  if (refusal !== undefined) throw refusal;
}

/**
 * Notes each URL that bypasses the proxy in `through`. It explains an outage that happens although the proxy is
 * healthy.
 */
function bypassNotes({ name, entries, endpointOf }: Members, cloud: Cloud, inRun: Host): string[] {
  const { apis, loginApis } = cloud.entrance();
  const proxies = entries.map((one) => endpointOf(one, inRun).address);
  return [
    ...new Set(
      [...loginApis, ...apis]
        .filter(({ address }) => proxies.length > 0 && !proxies.includes(address))
        .map(
          ({ url }) =>
            `the catalogue or the login sends the clients of ${name} to ${url?.origin}, which is not the address in \`through\``,
        ),
    ),
  ];
}

/** A node's database may lag, so its read waits for the acknowledged projects while more of them arrive. */
function cloudProjects({ nodes }: Members, { identity, entrance, keystoneAt }: Cloud): DataModel {
  const domainId = (): string => (entrance().token.project ?? entrance().token.user).domain.id;
  const projects: Projects = { identity, domainId, prefix: 'blackstart-project-' };
  const model = projectSet(projects);
  const acknowledged = new Set<unknown>();
  return {
    ...model,
    usualLoad: USUAL_LOAD,
    prepare: async () => acknowledged.clear(),
    open: (machines, options) => {
      const client = model.open(machines, options);
      return {
        ...client,
        invoke: async (operation) => {
          const outcome = await client.invoke(operation);
          if (outcome.type === 'ok' && operation.f === 'add') acknowledged.add(operation.value);
          return outcome;
        },
      };
    },
    readAll: async (machine) => {
      const node = serverOn(nodes, machine);
      let reached: number | undefined;
      return onceCaughtUp(node, async ({ isLate }) => {
        const listed = await listProjects(await keystoneAt(node, machine), projects);
        if (acknowledged.isSubsetOf(new Set(listed)) || (isLate && listed.length === reached))
          return { done: listed };
        reached = listed.length;
        return { state: 'it lacks projects', reached };
      });
    },
  };
}

/** A status check may wait in the same queue as the load. */
const POLL_WITHIN_MS = 5_000;

/** The catalogue is refreshed at every second poll, since polls are 2 s apart. */
const REFRESH_AFTER_MS = 3_000;

/** Polls the Keystones of a user's cloud. One that reaches its database is also asked for the catalogue. */
function cloudWatch({ nodes }: Members, cloud: Cloud): System['watch'] {
  let refreshAt = 0;
  return (machine) => {
    const node = serverOn(nodes, machine);
    const api = () => cloud.keystoneAt(node, machine);
    const watcher = watchNode(machine.name, {
      api,
      logIn: async (withinMs) =>
        (await cloud.account.logIn([await api()], { scope: 'none', withinMs })).id,
      answerWithinMs: POLL_WITHIN_MS,
      giveUpAfterMs: POLL_WITHIN_MS,
    });
    const refresh = async (): Promise<void> => {
      refreshAt = Number.POSITIVE_INFINITY;
      await cloud.refresh(node, machine).catch(() => 'the clients keep their catalogue');
      refreshAt = clock.now() + REFRESH_AFTER_MS;
    };
    return {
      ...watcher,
      observe: async () => {
        const seen = await watcher.observe();
        if (!seen.reachable) cloud.findAgain(node, machine);
        else if (seen.state['database'] === 'reached' && clock.now() >= refreshAt) void refresh();
        return seen;
      },
    };
  };
}

/** Checks that each node issues a token, and that the next node can decrypt it, and the one from before the faults. */
function tokenChecks(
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
  /**
   * Whether a node accepts an old token only from its cache. The cache answers even if the key is gone, until the entry
   * expires.
   */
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
