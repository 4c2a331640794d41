import type { IKeyValue } from 'etcd3';
import { z } from 'zod';
import { unreadableIn } from '../../core/errors/unreadable-answer.ts';
import { preloadMiB } from '../../core/schema/preload.ts';
import type { DataModel } from '../../model/scenario/system.ts';
import { type Connector, connectorOf } from '../connector.ts';
import { inPages, PAGE_ELEMENTS } from '../final-read.ts';
import type { Members, ProtocolSystem } from '../members.ts';
import { currentLogin } from '../members.ts';
import {
  type RegisterCommands,
  registerOperations,
  setOperations,
  workloadRefused,
} from '../operations.ts';
import { loginOptions, wireOptions } from '../options.ts';
import { allUp } from '../polling.ts';
import { firstOf, serverOn } from '../servers.ts';
import type { Execute } from '../session.ts';
import { etcdBulk } from './bulk.ts';
import { connectEtcd, type Etcd } from './connection.ts';
import { classify, isForbidden, isFromLearner, isRefusal, PREFIX_HINT } from './errors.ts';
import { caughtUpReader, ETCD_STATES, etcdRedundancy, memberObserver } from './status.ts';

const PREFIX = '/blackstart/';

export const etcdOptions = z.strictObject({
  protocol: z.literal('etcd'),
  ...wireOptions,
  ...loginOptions('root'),
  preloadMiB: preloadMiB('Keys below the prefix'),
  prefix: z
    .string()
    .min(1)
    .exactOptional()
    .describe(`The start of the workload’s keys. Default: ${PREFIX}.`),
});

export type EtcdOptions = z.output<typeof etcdOptions>;

/** etcd's v3 API. Every member takes writes, and passes them to the leader. */
export function etcdSystem(members: Members, options: EtcdOptions): ProtocolSystem {
  const { name, nodes } = members;
  const { prefix = PREFIX } = options;
  const connector = etcdConnector(members, options);
  const { use, logIn, watch, open } = connector;
  const keyOf = (rest: string): Buffer => Buffer.from(`${prefix}${rest}`);
  const probe = { key: keyOf('probe') };
  // Keys are sorted as text, so a range of elements needs numbers of one length.
  const elementKey = (element: number): Buffer => keyOf(`set/${String(element).padStart(10, '0')}`);
  // `0` is the character after `/`.
  const wholeSet = { key: keyOf('set/'), range_end: keyOf('set0'), keys_only: true };
  /** Lists each element once for each write. A key's version counts its writes, and so shows a duplicate. */
  const elementsIn = ({ kvs }: { readonly kvs: readonly IKeyValue[] }): readonly number[] =>
    kvs.flatMap(({ key, version }) =>
      Array<number>(Number(version)).fill(Number(key.subarray(wholeSet.key.length).toString())),
    );
  const onCaughtUp = caughtUpReader(nodes, use, probe.key);
  const readInPages = async ({ kv }: Etcd): Promise<readonly number[]> => {
    const kvs = await inPages<IKeyValue>(async (before) => {
      const last = before.at(-1)?.key;
      const key = last === undefined ? wholeSet.key : Buffer.concat([last, Buffer.of(0)]);
      return (await kv.range({ ...wholeSet, key, limit: PAGE_ELEMENTS, serializable: true })).kvs;
    });
    return elementsIn({ kvs });
  };
  const modelOf = (execute: Execute<Etcd>): DataModel => ({
    prepare: async (machines) => {
      const tryKeys = ({ kv }: Etcd) => kv.put(probe).then(() => kv.range(wholeSet));
      await Promise.any(nodes.map((one) => use(one, firstOf(machines), tryKeys))).catch(
        (all: AggregateError) => {
          const refusal = all.errors.find(isForbidden);
          throw refusal === undefined ? all : workloadRefused(members, refusal, PREFIX_HINT);
        },
      );
    },
    open: (machines, how) =>
      open(machines, how, {
        execute,
        greet: ({ kv }, server) => kv.range(probe).then(() => server),
      }),
  });
  const observe = memberObserver();
  let isHidden = false;
  return {
    logIn,
    inspect: async (machines) => {
      const node = firstOf(nodes);
      const seen = await use(node, firstOf(machines), (etcd) => observe(etcd, node)).catch(
        // Ignore an answer that cannot be parsed, because the polls report it.
        (error: unknown) => (unreadableIn(error) ? undefined : Promise.reject(error)),
      );
      isHidden = seen?.role === 'unknown';
    },
    product: (machine) =>
      use(
        serverOn(nodes, machine),
        machine,
        async ({ maintenance }) => `etcd ${(await maintenance.status()).version}`,
      ),
    notes: () =>
      isHidden
        ? [
            `the roles and the redundancy of ${name} are unknown, because the user may not see the status; grant it the role root`,
          ]
        : [],
    watch: watch(observe),
    states: ETCD_STATES,
    redundancy: (observations) => (isHidden ? allUp : etcdRedundancy)(observations),
    bulk: etcdBulk(connector, onCaughtUp, prefix),
    dataModels: {
      set: {
        ...modelOf(
          setOperations({
            add: ({ kv }, element) => kv.put({ key: elementKey(element) }),
            read: ({ kv }, range) =>
              kv
                .range({
                  ...wholeSet,
                  ...(range && { key: elementKey(range[0]), range_end: elementKey(range[1]) }),
                })
                .then(elementsIn),
          }),
        ),
        readsRanges: true,
        readAll: (machine) => onCaughtUp(machine, readInPages),
      },
      register: modelOf(registerOperations(registersAt((key) => keyOf(`register/${key}`)))),
    },
  };
}

export function etcdConnector(members: Members, options: Partial<EtcdOptions>): Connector<Etcd> {
  const { endpointOf } = members;
  const account = currentLogin(members, options, ({ credential }, { user = 'root', password }) =>
    password === undefined ? undefined : { name: credential(user), password: credential(password) },
  );
  return connectorOf(members, {
    connect: (server, inRun, withinMs) =>
      connectEtcd(endpointOf(server, inRun), account(), withinMs),
    // A learner checks no passwords.
    ping: ({ kv }) =>
      kv.range({ key: Buffer.from(PREFIX), serializable: true }).catch((error: unknown) => {
        if (!isForbidden(error) && !isFromLearner(error)) throw error;
      }),
    isRefusal,
    classify,
  });
}

const bytesOf = (value: number): Buffer => Buffer.from(String(value));

const registersAt = (keyOf: (register: number) => Buffer): RegisterCommands<Etcd> => ({
  read: async ({ kv }, register) => {
    const [found] = (await kv.range({ key: keyOf(register) })).kvs;
    return found === undefined ? null : Number(found.value.toString());
  },
  write: ({ kv }, register, value) => kv.put({ key: keyOf(register), value: bytesOf(value) }),
  compareAndSet: async ({ kv }, register, expected, value) => {
    const key = keyOf(register);
    const { succeeded } = await kv.txn({
      compare: [
        expected === null
          ? { key, result: 'Equal', target: 'Version', version: 0 }
          : { key, result: 'Equal', target: 'Value', value: bytesOf(expected) },
      ],
      success: [{ request_put: { key, value: bytesOf(value) } }],
    });
    return succeeded;
  },
});
