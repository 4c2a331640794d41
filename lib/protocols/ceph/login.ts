import { isIPv4 } from 'node:net';
import { z } from 'zod';
import type { PollResult } from '../../core/async/eventually.ts';
import { codeOf, HarnessError, messageOf } from '../../core/errors/errors.ts';
import { shortList } from '../../core/text/wording.ts';
import type { GatewayPlan } from '../../model/cluster/machine.ts';
import type { Service } from '../../model/cluster/service.ts';
import { type StartupWaitOptions, whileRunning } from '../../model/scenario/forming.ts';
import type { Endpoint } from '../endpoint.ts';
import type { GatewayRequest } from '../gateway.ts';
import type { Members } from '../members.ts';
import { ask } from './access.ts';
import type { CephOptions } from './options.ts';

export const GATEWAY: Omit<GatewayPlan, 'name'> = { image: 'ceph', command: ['gateway.py'] };

/** The files of a login. `others` matches more of Ceph's default paths, and those of a cluster with another name. */
const FILES = {
  config: { usual: '/etc/ceph/ceph.conf', others: /^\/etc\/ceph\/[^/]+\.conf$/ },
  keyring: {
    usual: '/etc/ceph/ceph.client.admin.keyring',
    others: /\.client\.admin\.keyring$|^\/etc\/ceph\/(ceph\.)?keyring$/,
  },
};

type FileKey = keyof typeof FILES;

const ADMIN = 'client.admin';
const ANSWER_WITHIN_MS = 60_000;
const READ_EVERY_MS = 15_000;
/** A container may write its files some time after its start. */
const REFUSED_FOR_MS = 15_000;

export interface LoginOptions extends Pick<CephOptions, FileKey> {
  readonly members: Pick<Members, 'name' | 'nodes' | 'monitors' | 'files' | 'revised'>;
  readonly gateway: Endpoint;
}

export interface LaterLogins {
  /** Connects a new client, and closes it. */
  logInAgain(): Promise<void>;
  /** Later logins use the files as they are now. */
  readFiles(): Promise<void>;
  /** Rejects if a login has failed because a step has given the keyring a type of key that our client cannot read. */
  assertReadableKeys(): Promise<undefined>;
}

interface Login {
  readonly request: GatewayRequest;
  /** Undefined if none was found. */
  readonly keyringPath: string | undefined;
  readonly unreadableKey: UnreadableKey | undefined;
}

interface Refusal {
  readonly message: string;
  readonly hint: string;
}

/**
 * Connects the gateway with the deployment's own files.
 *
 * @throws HarnessError `LOGIN_REFUSED` if a file is missing, or the monitors refuse the key
 * @throws HarnessError `UNSUPPORTED` if our client cannot read the key
 */
export async function logIn(
  options: LoginOptions,
  waiting: StartupWaitOptions,
): Promise<LaterLogins> {
  const { name } = options.members;
  let refusedAt: number | undefined;
  const poll = async (): Promise<PollResult<Login>> => {
    const outcome = await tryLogin(options);
    if ('request' in outcome) return { done: outcome };
    if ('entity' in outcome)
      throw await keyTypeError(outcome, { name, services: waiting.services });
    const { message, hint } = outcome;
    refusedAt ??= waiting.clock.now();
    if (waiting.clock.now() - refusedAt < REFUSED_FOR_MS) return { state: message };
    throw new HarnessError('LOGIN_REFUSED', `${name}: ${message}`, { hint });
  };
  const what = `the monitors of ${name} accept a login`;
  const first = await whileRunning(what, poll, { ...waiting, everyMs: 500 });
  return laterLogins(first, options, waiting);
}

/** A step may change the files. Reading them is slow, and a fault may block it, so no login waits for that. */
function laterLogins(
  first: Login,
  options: LoginOptions,
  { clock, services }: StartupWaitOptions,
): LaterLogins {
  const { gateway, members } = options;
  let login = first;
  let readAt = Number.NEGATIVE_INFINITY;
  let revision: unknown;
  let unreadable: UnreadableKey | undefined;
  const readFiles = async (): Promise<void> => {
    [readAt, revision] = [clock.now(), members.revised?.()?.options];
    const now = await readLogin(options).catch(() => undefined);
    // Keep the old login if a file is not found, because the machines that have it may be down.
    if (now && (now.keyringPath || !login.keyringPath)) login = now;
  };
  return {
    readFiles,
    assertReadableKeys: async () => {
      if (unreadable) throw await keyTypeError(unreadable, { name: members.name, services });
    },
    logInAgain: async () => {
      if (revision !== members.revised?.()?.options) void readFiles();
      const { request, unreadableKey } = login;
      try {
        await ask(gateway, { ...request, do: 'log_in' }, z.null(), ANSWER_WITHIN_MS);
      } catch (error) {
        if (codeOf(error) === 'REFUSED') unreadable ??= unreadableKey;
        if (clock.now() - readAt >= READ_EVERY_MS) void readFiles();
        throw error;
      }
    },
  };
}

/** It also tries without a keyring, because only the monitors know whether they need one. */
async function tryLogin(options: LoginOptions): Promise<Login | Refusal | UnreadableKey> {
  const { members, gateway } = options;
  const servers = [...members.monitors, ...members.nodes];
  const machines = shortList([...new Set(servers.map(({ machine }) => machine))]);
  const missing = (key: FileKey): Refusal => ({
    message: `expected Ceph's ${key} at ${options[key] ?? FILES[key].usual}, found none on ${machines} or in the project; if it has another path, set \`${key}\``,
    hint: 'Otherwise, let the deployment put it on a monitor or an OSD. See docs/reference/protocols/ceph.md.',
  });
  const login = await readLogin(options);
  if (login === undefined) return missing('config');
  const { request, keyringPath } = login;
  try {
    await ask(gateway, { ...request, do: 'connect' }, z.null(), ANSWER_WITHIN_MS);
    return login;
  } catch (error) {
    if (codeOf(error) !== 'REFUSED') throw error;
    if (login.unreadableKey !== undefined) return login.unreadableKey;
    if (keyringPath === undefined) return missing('keyring');
    return {
      message: `expected the monitors to accept ${request['user']} with ${keyringPath}, but: ${messageOf(error)}`,
      hint: `Set \`keyring\` of the system ${members.name} to that of an administrator.`,
    };
  }
}

/** Reads the files as they are now. Undefined without a configuration. */
async function readLogin(options: LoginOptions): Promise<Login | undefined> {
  const { members } = options;
  const servers = [...members.monitors, ...members.nodes];
  const config = await fileOf('config', options);
  if (config === undefined) return undefined;
  const keyring = await fileOf('keyring', options);
  const users = keyring?.text.match(/(?<=^\s*\[)client\.[^\]]+/gm);
  const user = !users || users.includes(ADMIN) ? ADMIN : users[0];
  const request = {
    config: config.text,
    keyring: keyring?.text ?? '',
    user,
    monitors: members.monitors.map(({ address }) => address),
    addresses: Object.fromEntries(
      servers.flatMap(({ aliases, address }) =>
        aliases.filter((alias) => !isIPv4(alias)).map((alias) => [alias, address]),
      ),
    ),
  };
  return {
    request,
    keyringPath: keyring?.path,
    unreadableKey: keyring && unreadableKeyIn(keyring),
  };
}

async function fileOf(
  key: FileKey,
  { [key]: given, members: { files } }: LoginOptions,
): Promise<{ readonly path: string; readonly text: string } | undefined> {
  const { usual, others } = FILES[key];
  const read = async (path: string) => {
    const text = (await files?.read(path))?.find(Boolean);
    return text === undefined ? undefined : { path, text };
  };
  const found = await read(given ?? usual);
  if (found !== undefined || given !== undefined) return found;
  const [other] = (await files?.find(others, ['/etc/ceph'])) ?? [];
  return other === undefined ? undefined : read(other);
}

/** A key that the gateway's librados cannot read. It then rejects the whole keyring. */
interface UnreadableKey {
  readonly path: string;
  readonly entity: string;
  readonly type: string;
}

/** A key begins with its type, as two bytes. See CEPH_CRYPTO_* in Ceph's src/include/ceph_fs.h. */
const AES = 1;
const AES256K = 2;

/** After its type, a key has a time, a length and at least 16 bytes. */
const SHORTEST_KEY_BYTES = 28;

function unreadableKeyIn(keyring: {
  readonly path: string;
  readonly text: string;
}): UnreadableKey | undefined {
  const keys = keyring.text.matchAll(/^\s*\[([^\]]+)\][^[]*?^\s*key\s*=\s*"?([\w+/=]+)/gm);
  for (const [, entity = '', text = ''] of keys) {
    const key = Buffer.from(text, 'base64');
    // Skip a value that is not a key at all. Ceph reports that itself.
    const isKey = key.length >= SHORTEST_KEY_BYTES && key.readUInt16LE(10) === key.length - 12;
    const type = isKey ? key.readUInt16LE(0) : AES;
    if (type > AES)
      return { path: keyring.path, entity, type: type === AES256K ? 'aes256k' : `number ${type}` };
  }
  return undefined;
}

/** The steps are those of "Upgrading and Rotating CephX Keys" in Ceph's manual. */
const REMEDY =
  'The key is valid, but this client is too old for it. For the test, let the deployment run `ceph mon set auth_allowed_ciphers aes,aes256k`, and give Blackstart a key of the type aes. docs/reference/protocols/ceph.md has the commands, under "Key types".';

/** The error for such a key. It asks one of the daemons' services for the version of the cluster. */
async function keyTypeError(
  { path, entity, type }: UnreadableKey,
  {
    name,
    services,
  }: { readonly name: string; readonly services: readonly Pick<Service, 'exec'>[] },
): Promise<HarnessError> {
  const version = await versionOf(services);
  const cluster = version === undefined ? 'Ceph (19.2.6, 20.2.4 or later)' : `Ceph ${version}`;
  return new HarnessError(
    'UNSUPPORTED',
    `${name}: ${cluster} has a key of the type ${type} for ${entity} in ${path}, and Blackstart's client, Ceph 16.2, knows only the type aes`,
    { hint: REMEDY, facts: { version, type } },
  );
}

async function versionOf(services: readonly Pick<Service, 'exec'>[]): Promise<string | undefined> {
  for (const service of services) {
    const asked = service.exec(['sh', '-c', 'ceph-mon --version || ceph-osd --version']);
    // A fault may have stopped it.
    const { output } = await asked.catch(() => ({ output: '' }));
    const [, version] = /ceph version (\S+)/.exec(output) ?? [];
    if (version !== undefined) return version;
  }
  return undefined;
}
