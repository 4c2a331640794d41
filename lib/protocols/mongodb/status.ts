import type { Timestamp } from 'mongodb';
import { z } from 'zod';
import { type Clock, monotonicClock } from '../../core/async/clock.ts';
import { parseAnswer, rethrowOfQuery } from '../../core/errors/unreadable-answer.ts';
import type { Observation, Redundancy } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import { lagTracker } from '../lag.ts';
import { withEvenShards } from '../redundancy.ts';
import type { Mongo } from './connection.ts';
import { hasCode } from './errors.ts';

const helloSchema = z
  .object({
    isWritablePrimary: z.boolean(),
    secondary: z.boolean(),
    arbiterOnly: z.boolean(),
    configsvr: z.number(),
    msg: z.string(),
    setName: z.string(),
    /** Its name in the configuration of its replica set. */
    me: z.string(),
    primary: z.string(),
    secondaryDelaySecs: z.coerce.number(),
    /** Its name before MongoDB 5.0. */
    slaveDelay: z.coerce.number(),
    lastWrite: z.object({ opTime: z.object({ t: z.coerce.number(), ts: z.custom<Timestamp>() }) }),
  })
  .partial();

/** What a server reports to any client, whatever its rights. */
export type Hello = z.output<typeof helloSchema>;

const COMMAND_NOT_FOUND = 59;

async function ask<T>({ admin }: Mongo, command: string, schema: z.ZodType<T>): Promise<T> {
  const isUnknown = (thrown: unknown): boolean => hasCode(thrown, COMMAND_NOT_FOUND);
  const answer = await admin({ [command]: 1 }).catch(rethrowOfQuery(command, isUnknown));
  return parseAnswer(command, answer, schema);
}

export const helloOf = (mongo: Mongo): Promise<Hello> =>
  ask(mongo, 'hello', helloSchema.required({ isWritablePrimary: true }));

export const fetchProduct = async (mongo: Mongo): Promise<string> =>
  `MongoDB ${(await ask(mongo, 'buildInfo', z.object({ version: z.string() }))).version}`;

export const isRouter = ({ msg }: Hello): boolean => msg === 'isdbgrid';

export const delayMsOf = ({ secondaryDelaySecs, slaveDelay }: Hello): number =>
  1_000 * (secondaryDelaySecs ?? slaveDelay ?? 0);

/** One number for the time of the last write that a member has applied: its second, and its count in that second. */
export const appliedBy = ({ lastWrite }: Hello): number | undefined =>
  lastWrite && lastWrite.opTime.ts.t * 2 ** 20 + lastWrite.opTime.ts.i;

/** The replica sets that are shards, from a config server or through mongos. */
export async function shardsOf({ client }: Mongo): Promise<readonly string[]> {
  const shards = await client.db('config').collection<{ host: string }>('shards').find().toArray();
  return shards.map(({ host }) => host.replace(/\/.*/, ''));
}

function stateOf(hello: Hello): string {
  if (isRouter(hello)) return 'ROUTER';
  if (hello.setName === undefined) return hello.isWritablePrimary ? 'STANDALONE' : 'STARTUP';
  if (hello.arbiterOnly) return 'ARBITER';
  return hello.isWritablePrimary ? 'PRIMARY' : hello.secondary ? 'SECONDARY' : 'RECOVERING';
}

const ROLES: Readonly<Record<string, Observation['role']>> = {
  STANDALONE: 'primary',
  PRIMARY: 'primary',
  SECONDARY: 'replica',
};

/** The state of a server without that of its peers. The term is that of its last write. */
export function observeAlone(hello: Hello): Observation {
  const { setName: set, lastWrite, configsvr } = hello;
  const state = stateOf(hello);
  return {
    reachable: true,
    role: ROLES[state] ?? 'none',
    members: [],
    state: {
      state,
      ...(set && { set }),
      ...(lastWrite && { term: lastWrite.opTime.t }),
      ...(delayMsOf(hello) > 0 && { delayMs: delayMsOf(hello) }),
      ...(configsvr && { configServer: true }),
    },
  };
}

const setStatusSchema = z.object({
  members: z.array(
    z.object({
      name: z.string(),
      health: z.number(),
      self: z.boolean().optional(),
      infoMessage: z.string().optional(),
    }),
  ),
  syncSourceHost: z.string().optional(),
  initialSyncStatus: z.object({ approxTotalBytesCopied: z.coerce.number().optional() }).optional(),
});

const fetchSetStatus = (mongo: Mongo): Promise<z.output<typeof setStatusSchema>> =>
  ask(mongo, 'replSetGetStatus', setStatusSchema);

/**
 * Adds the members that it reaches, and the shards that a config server lists. That needs the role clusterMonitor.
 * A config server has no role unless it is also a shard, so that targets choose among the nodes with data.
 */
export async function observeWithPeers(
  mongo: Mongo,
  hello: Hello,
  machineOf: (member: string) => string | undefined,
): Promise<Observation> {
  const alone = observeAlone(hello);
  if (hello.setName === undefined || hello.arbiterOnly) return alone;
  if (alone.role === 'none') {
    // During its first copy, a member may not have the users yet.
    const status = await fetchSetStatus(mongo).catch(() => undefined);
    const catchingUp = status?.initialSyncStatus?.approxTotalBytesCopied ?? appliedBy(hello);
    const message = status?.members.find(({ self }) => self)?.infoMessage;
    return {
      ...alone,
      ...(catchingUp !== undefined && { catchingUp }),
      state: { ...alone.state, ...(message && { message }) },
    };
  }
  const { members, syncSourceHost } = await fetchSetStatus(mongo);
  const shards = hello.configsvr ? await shardsOf(mongo) : undefined;
  return {
    ...alone,
    role: shards?.includes(hello.setName) === false ? 'none' : alone.role,
    members: members
      .filter(({ health }) => health === 1)
      .map(({ name }) => machineOf(name) ?? name),
    state: {
      ...alone.state,
      size: members.length,
      ...(delayMsOf(hello) > 0 && { receives: Boolean(syncSourceHost) }),
      ...(shards && { shards: shards.join() }),
    },
  };
}

/** A secondary reports only what it has applied. MongoDB's flow control tolerates this lag by default. */
const BEHIND_AT_MOST_MS = 10_000;

/** Returns a function that adds to the observation of a secondary whether it keeps up with its primary. */
export function lagObserver(
  clock: Pick<Clock, 'now'> = monotonicClock,
): (seen: Observation, hello: Hello) => Observation {
  const tracker = lagTracker(clock, BEHIND_AT_MOST_MS);
  return (seen, hello) => {
    const { me = '', setName = '', isWritablePrimary, secondary } = hello;
    const received = appliedBy(hello);
    if (received === undefined || delayMsOf(hello) > 0) return seen;
    if (isWritablePrimary) tracker.wrote(setName, received);
    if (!secondary || !tracker.lags(me, setName, { received })) return seen;
    return { ...seen, catchingUp: received, state: { ...seen.state, lags: true } };
  };
}

/** Each shard needs a primary of its own. That of another shard is neither a split brain nor a replacement. */
export function inShard(seen: Observation, hello: Hello): Observation {
  const { isWritablePrimary, setName, primary } = hello;
  if (isWritablePrimary && setName) return { ...seen, holds: [setName] };
  if (primary || isRouter(hello)) return seen;
  return { ...seen, outside: 'it was in no replica set with a primary' };
}

type Node = Observation & { readonly name: string };

const NOT_A_MEMBER: Readonly<Record<string, string>> = {
  ROUTER: 'is a mongos, which belongs in `through`',
  STARTUP: 'is in no replica set',
  STANDALONE: 'runs without a replica set',
};

const NOT_INITIATED =
  'no node is in a replica set; if a script runs rs.initiate() after Compose, name it with `afterUp` or `init --after-up`';

/** Redundancy is full if the nodes are one cluster, and each replica set has one primary that all its members follow. */
export function mongodbRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const all = [...observations].map(([name, one]) => ({ ...one, name }));
  if (all.length === 1 && all[0]?.state['state'] === 'STANDALONE')
    return { full: true, detail: 'a single server' };
  if (all.every(({ state }) => state['state'] === 'STARTUP'))
    return { full: false, detail: NOT_INITIATED };
  const absent = all.flatMap(({ name, reachable, state }) => {
    const why = reachable ? NOT_A_MEMBER[String(state['state'])] : 'does not respond';
    return why === undefined ? [] : `${name} ${why}`;
  });
  const sets = Map.groupBy(all, ({ state }) => String(state['set']));
  const problems =
    absent.length > 0
      ? absent
      : [
          ...[...sets].flatMap(([set, own]) => problemsOf(set, own)),
          ...whyApart([...sets.keys()], all),
        ];
  const primaries = all.filter(isPrimary).map(({ name }) => name);
  return {
    full: problems.length === 0,
    detail: [`primary: ${primaries.join(' and ') || 'none'}`, ...problems].join('; '),
  };
}

/** In a user's cluster, all shards or none must also have a secondary. An arbiter has no data. */
export function shardedRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const states = [...observations.values()].map(({ state }) => state);
  const withData = states.filter(
    ({ configServer, shards, set }) =>
      !configServer || String(shards).split(',').includes(String(set)),
  );
  const all = [...Map.groupBy(withData, ({ set }) => String(set))].map(([name, own]) => ({
    name,
    replicas: own.filter(({ state }) => state === 'SECONDARY').length,
  }));
  return withEvenShards(mongodbRedundancy(observations), all);
}

const isPrimary = ({ state }: Node): boolean => state['state'] === 'PRIMARY';

function problemsOf(set: string, nodes: readonly Node[]): readonly string[] {
  const [primary, other] = nodes.filter(isPrimary);
  if (!primary || other) return [`${set} has ${other ? 'several primaries' : 'no primary'}`];
  const { size = nodes.length, term } = primary.state;
  if (size !== nodes.length)
    return [`${set} has ${size} members, and \`nodes\` names ${nodes.length}`];
  return nodes.flatMap(({ name, state, members }) => {
    if (state['state'] === 'ARBITER') return [];
    if (state['message']) return `${name} is not a secondary: ${state['message']}`;
    // An old primary is a secondary before it has rolled back.
    const hasOldTerm = state['term'] !== term && !state['delayMs'];
    if (state['state'] === 'RECOVERING' || hasOldTerm) return `${name} is catching up`;
    if (state['lags']) return `${name} lags behind`;
    if (state['receives'] === false) return `${name} has no sync source`;
    return 'size' in state && members.length < size ? `${name} reaches ${members.length}` : [];
  });
}

function whyApart(sets: readonly string[], nodes: readonly Node[]): readonly string[] {
  const config = nodes.find(({ state }) => state['configServer'])?.state;
  if (config === undefined)
    return sets.length > 1
      ? [`${sets.join(' and ')} are separate replica sets, and no node is a config server`]
      : [];
  if (config['shards'] === undefined) return [];
  const joined = [config['set'], ...String(config['shards']).split(',')];
  return sets
    .filter((set) => !joined.includes(set))
    .map((set) => `${set} was not added as a shard`);
}

/** What its observations can have in their state. */
export const MONGODB_STATES: States = {
  state: ['PRIMARY', 'SECONDARY', 'RECOVERING', 'STARTUP', 'ARBITER', 'STANDALONE', 'ROUTER'],
  lags: ['true'],
  receives: ['true', 'false'],
  configServer: ['true'],
  ...anyValueOf('set', 'term', 'delayMs', 'size', 'shards', 'message'),
};
