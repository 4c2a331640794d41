import { z } from 'zod';
import type { KeySettings, Observation } from '../../model/scenario/system.ts';
import { type Connector, connectorOf } from '../connector.ts';
import type { Members, ProtocolSystem } from '../members.ts';
import { currentLogin } from '../members.ts';
import { type Server, serverOn } from '../servers.ts';
import { mongodbBulk } from './bulk.ts';
import { connectMongo, type Mongo } from './connection.ts';
import { mongodbDataModels } from './data-models.ts';
import { AUTHENTICATION_FAILED, classify, hasCode, UNAUTHORIZED } from './errors.ts';
import type { MongodbOptions } from './options.ts';
import {
  fetchProduct,
  type Hello,
  helloOf,
  inShard,
  lagObserver,
  MONGODB_STATES,
  observeAlone,
  observeWithPeers,
  shardedRedundancy,
} from './status.ts';

/** A single server, a replica set, or the replica sets of a sharded cluster. */
export function mongodbSystem(
  members: Members,
  options: Omit<MongodbOptions, 'protocol' | 'nodes'>,
): ProtocolSystem {
  const { name, credential } = members;
  const connector = mongoConnector(members, options);
  const known = new Map<string, Hello>();
  const machineOf = (member: string) => [...known].find(([, { me }]) => me === member)?.[0];
  const isSharded = (): boolean => known.values().some(({ configsvr }) => configsvr);
  const withLag = lagObserver();
  let arePeersHidden = false;
  const observe = async (mongo: Mongo, { machine }: Server): Promise<Observation> => {
    const hello = await helloOf(mongo);
    if (hello.setName !== undefined) known.set(machine, hello);
    const seen = arePeersHidden
      ? undefined
      : await observeWithPeers(mongo, hello, machineOf).catch((error: unknown) => {
          if (!hasCode(error, UNAUTHORIZED)) throw error;
          arePeersHidden = true;
        });
    if (!seen) return withLag({ ...observeAlone(hello), role: 'unknown' }, hello);
    return withLag(isSharded() ? inShard(seen, hello) : seen, hello);
  };
  const database = credential(options.database ?? 'blackstart');
  const cluster = { members, connector, database, known, isSharded };
  return {
    logIn: connector.logIn,
    watch: connector.watch(observe),
    states: MONGODB_STATES,
    redundancy: (observations) => ({
      ...shardedRedundancy(observations),
      ...(arePeersHidden && { known: false }),
    }),
    keySettings: async (machine) =>
      connector.use(serverOn(members.nodes, machine), machine, (mongo) =>
        mongodbKeySettings(mongo, { w: options.w, journal: options.journal }),
      ),
    product: (machine) => connector.use(serverOn(members.nodes, machine), machine, fetchProduct),
    notes: () =>
      arePeersHidden
        ? [
            `the roles and the redundancy of ${name} are unknown, because its user may not see the replica set's status; grant it the role clusterMonitor`,
          ]
        : [],
    bulk: mongodbBulk(cluster),
    dataModels: mongodbDataModels(cluster),
  };
}

export function mongoConnector(
  members: Members,
  options: Partial<MongodbOptions>,
): Connector<Mongo> {
  const { endpointOf } = members;
  const { w, journal } = options;
  const login = currentLogin(
    members,
    options,
    ({ credential }, own) =>
      own.password && {
        auth: { username: credential(own.user ?? 'root'), password: credential(own.password) },
        authSource: credential(own.authSource ?? own.database ?? 'admin'),
      },
  );
  const settings = {
    ...(w && { w }),
    ...(journal !== undefined && { journal }),
  };
  return connectorOf(members, {
    connect: (server, inRun, withinMs) =>
      connectMongo(endpointOf(server, inRun), withinMs, { ...login(), ...settings }),
    // Without a password, only a command shows whether the server wants one. An arbiter has no users.
    ping: async (mongo) =>
      login() !== undefined ||
      (await helloOf(mongo)).arbiterOnly ||
      mongo.admin({ getCmdLineOpts: 1 }),
    isRefusal: (thrown) => hasCode(thrown, UNAUTHORIZED, AUTHENTICATION_FAILED),
    classify,
  });
}

const answerSchema = z.object({
  config: z.object({
    members: z.array(z.object({ host: z.string(), priority: z.unknown(), votes: z.unknown() })),
    settings: z.object({ electionTimeoutMillis: z.unknown() }),
    writeConcernMajorityJournalDefault: z.unknown().optional(),
  }),
});

/** The key settings of a member of a replica set, beside the write concern that the scenario gives its clients. */
async function mongodbKeySettings(
  mongo: Mongo,
  concern: KeySettings['loss'],
): Promise<KeySettings> {
  const { me, arbiterOnly } = await helloOf(mongo);
  // An arbiter has no users, and would log a refusal.
  if (me === undefined || arbiterOnly) return { loss: concern, recovery: { arbiterOnly } };
  const { members, settings, ...flushing } = answerSchema.parse(
    await mongo.admin({ replSetGetConfig: 1 }),
  ).config;
  const { priority, votes } = members.find(({ host }) => host === me) ?? {};
  return { loss: { ...concern, ...flushing }, recovery: { priority, votes, ...settings } };
}
