import {
  type Answer,
  defineProduct,
  type Host,
  linearizable,
  type NodeStatus,
  type Operation,
  register,
  twoPrimaries,
} from 'blackstart';

const CLIENTS = 2379;
const PEERS = 2380;

/** etcd, a Raft key-value store, accessed through its JSON gateway. */
export const etcd = defineProduct({
  name: 'etcd',
  image: new URL('image', import.meta.url),
  config: { folder: new URL('config', import.meta.url), target: '/etc/default' },
  port: CLIENTS,
  data: ['/var/lib/etcd'],
  arguments: (self, all) => [
    `--name=${self.name}`,
    '--data-dir=/var/lib/etcd/data',
    `--listen-client-urls=http://0.0.0.0:${CLIENTS}`,
    `--advertise-client-urls=http://${self.address}:${CLIENTS}`,
    `--listen-peer-urls=http://${self.address}:${PEERS}`,
    `--initial-advertise-peer-urls=http://${self.address}:${PEERS}`,
    `--initial-cluster=${all.map(({ name, address }) => `${name}=http://${address}:${PEERS}`)}`,
  ],
  poll,
  dataModels: { register: { execute } },
  // A follower that misses the leader starts an election after a random 1 to 2 election timeouts. A
  // follower whose log lags cannot win. Without pre-vote, each of its attempts restarts the
  // election timers of the others.
  failover: (setting) => {
    const timeout = Number(setting('ETCD_ELECTION_TIMEOUT') ?? 1000);
    const rounds = setting('ETCD_PRE_VOTE') === 'true' ? 1 : 4;
    return { minMs: timeout, maxMs: rounds * 2 * timeout + 1000, knob: 'ETCD_ELECTION_TIMEOUT' };
  },
  survives: {
    workloads: [register({ on: 'etcd' })],
    expect: [linearizable, twoPrimaries.never],
  },
});

/** The response fields that are used here. Numbers arrive as strings. */
interface EtcdResponse {
  readonly error?: string;
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly raftTerm?: string;
  readonly raftIndex?: string;
  readonly kvs?: readonly { readonly value: string }[];
  readonly succeeded?: boolean;
}

async function post(
  node: Host,
  path: string,
  question: object,
  signal: AbortSignal,
): Promise<EtcdResponse> {
  const url = `http://${node.address}:${CLIENTS}/v3/${path}`;
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(question), signal });
  const answer = (await response.json()) as EtcdResponse;
  if (!response.ok) throw new Error(answer.error);
  return answer;
}

/**
 * The role that this node reports. A partitioned leader still reports itself as leader until its
 * timeout.
 */
async function poll(node: Host, all: readonly Host[], signal: AbortSignal): Promise<NodeStatus> {
  const { header, leader, raftTerm, raftIndex } = await post(
    node,
    'maintenance/status',
    {},
    signal,
  );
  if (leader === undefined) return { role: 'replica', state: { leader: 'none' } };
  return {
    role: leader === header.member_id ? 'primary' : 'replica',
    members: all.map(({ name }) => name),
    state: { term: Number(raftTerm), index: Number(raftIndex) },
  };
}

const encoded = (number: unknown): string => Buffer.from(`${number}`).toString('base64');
const decoded = (text: string): number => Number(Buffer.from(text, 'base64').toString());

/**
 * Runs `read` [key], `write` [key, value] or `cas` [key, expected, value]. An unwritten key has the
 * value null.
 */
async function execute({ f, value }: Operation, node: Host, signal: AbortSignal): Promise<Answer> {
  const [register, second, third] = value as readonly (number | null)[];
  const key = encoded(`register/${register}`);
  if (f === 'read') {
    const { kvs } = await post(node, 'kv/range', { key }, signal);
    const written = kvs?.[0]?.value;
    return { type: 'ok', value: written === undefined ? null : decoded(written) };
  }
  if (f === 'write') {
    await post(node, 'kv/put', { key, value: encoded(second) }, signal);
    return { type: 'ok' };
  }
  const compare =
    second === null
      ? { key, target: 'CREATE', result: 'EQUAL', create_revision: 0 }
      : { key, target: 'VALUE', result: 'EQUAL', value: encoded(second) };
  const success = { request_put: { key, value: encoded(third) } };
  const { succeeded } = await post(
    node,
    'kv/txn',
    { compare: [compare], success: [success] },
    signal,
  );
  return { type: 'ok', ...(succeeded ? {} : { value: 'mismatch' }) };
}
