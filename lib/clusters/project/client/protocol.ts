import { z } from 'zod';
import { monotonicClock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import { isSecretName } from '../../../core/text/masker.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import type {
  DataModel,
  Observation,
  Outcome,
  Redundancy,
} from '../../../model/scenario/system.ts';
import { timeToReadMs } from '../../../protocols/final-read.ts';
import type { Members, ProtocolSystem } from '../../../protocols/members.ts';
import { currentLogin } from '../../../protocols/members.ts';
import { commonOptions, fill, referencesIn, template } from '../../../protocols/options.ts';
import {
  allUp,
  CONTAINER_POLL_MS,
  containerStates,
  unreachable,
  watchContainers,
} from '../../../protocols/polling.ts';
import type { Protocol } from '../../../protocols/protocol.ts';
import { firstOf, serverOn } from '../../../protocols/servers.ts';
import {
  type ClientAnswer,
  type ClientChannel,
  type ClientRequest,
  openChannel,
} from './channel.ts';

const STATUS_WITHIN_MS = 1_000;
const STATUS_EVERY_MS = 250;
const PREPARE_WITHIN_MS = 60_000;
const READ_WITHIN_MS = 30_000;

const statusSchema = z.object({ role: z.enum(['primary', 'replica', 'none']) });
const numbersSchema = z.array(z.number());

const clientOptions = z.strictObject({
  protocol: z.literal('client'),
  ...commonOptions,
  client: z
    .string()
    .describe('The service that generates the load; see docs/guides/compose-client.md.'),
  environment: z
    .record(
      z.string().regex(/^[A-Za-z_]\w*$/, { error: 'expected the name of a variable' }),
      template,
    )
    .exactOptional()
    .describe(
      'Variables for the client. Values may have references, such as $db_password. Default: no further variables.',
    ),
  roles: z
    .boolean()
    .exactOptional()
    .describe('Whether the client answers `status` requests. Default: false.'),
});

type ClientOptions = z.output<typeof clientOptions>;

/** Any product, through the user's own client. See docs/guides/compose-client.md. */
export const ownClient = {
  name: 'client',
  options: clientOptions,
  // The harness does not connect to the nodes.
  usualPorts: { plain: 0, tls: 0 },
  storesData: true,
  systemName: 'store',
  workload: 'set',
  // A masked host or port would spoil the logs. The platform masks the variables that it knows as secret.
  secretsIn: ({ environment = {} }) =>
    Object.entries(environment).flatMap(([name, given]) =>
      referencesIn(name, given).filter((one) => isSecretName(name) || typeof one !== 'string'),
    ),
  system: clientSystem,
} satisfies Protocol<ClientOptions>;

function channelOpener(
  members: Members,
  options: ClientOptions,
): (machine: Machine) => ClientChannel {
  const variables = currentLogin(members, options, ({ credential }, { environment = {} }) =>
    Object.fromEntries(
      Object.entries(environment).map(([name, one]) => [name, fill(one, credential)]),
    ),
  );
  return ({ startClient }) => {
    if (startClient === undefined) throw new RangeError('this platform starts no clients');
    return openChannel(startClient, options.client, monotonicClock, variables);
  };
}

function clientSystem(members: Members, options: ClientOptions): ProtocolSystem {
  const { name, nodes, mask } = members;
  const { client, roles = false } = options;
  const open = channelOpener(members, options);
  const errorOf = ({ type, error = `it answered ${type}` }: ClientAnswer): string =>
    shortLine(
      mask(typeof error === 'string' ? error : JSON.stringify(error))
        .replaceAll(/\s+/g, ' ')
        .trim(),
      300,
    );
  let adds = 0;
  /** Repeats a request that changes nothing, because the cluster may not serve yet. */
  const untilOk = async (
    what: string,
    machine: Machine,
    request: ClientRequest,
    withinMs: number,
  ): Promise<ClientAnswer> => {
    const channel = open(machine);
    const poll = async (): Promise<PollResult<ClientAnswer>> => {
      const answer = await channel.ask(request, timeToReadMs(adds, withinMs));
      return answer.type === 'ok' ? { done: answer } : { state: errorOf(answer) };
    };
    const hint = `See clients-${client}.log in the folder of this run, and docs/guides/compose-client.md.`;
    return eventually(what, poll, { clock: monotonicClock, withinMs, everyMs: 500, hint }).finally(
      channel.close,
    );
  };
  const outcomeOf = (answer: ClientAnswer): Outcome => {
    const { type, value, code = 'CLIENT' } = answer;
    if (type === 'ok') return { type, machine: client, ...(value !== undefined && { value }) };
    return { type: type === 'fail' ? 'fail' : 'info', error: { code, message: errorOf(answer) } };
  };
  const model: DataModel = {
    prepare: async (machines) => {
      await untilOk(
        `${client} answers prepare with ok`,
        firstOf(machines),
        { f: 'prepare' },
        PREPARE_WITHIN_MS,
      );
    },
    open: (machines, { timeoutMs }) => {
      const channel = open(firstOf(machines));
      return {
        isSerial: true,
        invoke: async (operation) => {
          if (operation.f === 'add') adds += 1;
          return outcomeOf(await channel.ask(operation, timeoutMs));
        },
        [Symbol.asyncDispose]: async () => channel.close(),
      };
    },
  };
  const readAll: DataModel['readAll'] = async (machine) => {
    const { host: node } = serverOn(nodes, machine);
    const { value } = await untilOk(
      `${client} reads ${node}`,
      machine,
      { f: 'read-all', node },
      READ_WITHIN_MS,
    );
    const { data } = numbersSchema.safeParse(value);
    if (data !== undefined) return data;
    throw new Error(`expected a list of numbers as the value of read-all from ${client}`);
  };
  const dataModels = { set: { ...model, readAll }, register: model };
  if (!roles) {
    const notes = () => [
      `the roles and the redundancy of ${name} are unknown; let ${client} answer status requests, and set \`roles: true\``,
    ];
    return {
      watch: watchContainers(name, 'unknown'),
      states: containerStates(nodes),
      minPollIntervalMs: CONTAINER_POLL_MS,
      redundancy: allUp,
      notes,
      roles: [],
      hidesRoles: true,
      dataModels,
    };
  }
  return {
    watch: (machine) => {
      const channel = open(machine);
      return {
        observe: async () => {
          const answer = await channel.ask(
            { f: 'status', node: serverOn(nodes, machine).host },
            STATUS_WITHIN_MS,
          );
          const { data } = statusSchema.safeParse(answer.value);
          if (answer.type === 'ok' && data !== undefined)
            return { reachable: true, role: data.role, members: [machine.name], state: {} };
          const error = answer.type === 'ok' ? 'expected a value with a role' : errorOf(answer);
          return { ...unreachable, error, state: { error } };
        },
        [Symbol.asyncDispose]: async () => channel.close(),
      };
    },
    minPollIntervalMs: STATUS_EVERY_MS,
    states: { error: 'any' },
    redundancy: allHaveRoles,
    dataModels,
  };
}

function allHaveRoles(observations: ReadonlyMap<string, Observation>): Redundancy {
  const without = [...observations].filter(([, { role }]) => role === 'none');
  const primaries = [...observations.values()].filter(({ role }) => role === 'primary').length;
  const lacking = without
    .map(([machine, { state }]) => `; ${machine}: ${state['error'] ?? 'no role'}`)
    .join('');
  return {
    full: without.length === 0 && primaries > 0,
    detail: `${primaries} of ${observations.size} nodes are primary${lacking}`,
  };
}
