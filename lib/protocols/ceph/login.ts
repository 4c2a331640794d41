import { isIPv4 } from 'node:net';
import { z } from 'zod';
import type { PollResult } from '../../core/async/eventually.ts';
import type { GatewayPlan } from '../../core/cluster/machine.ts';
import { codeOf, HarnessError, messageOf } from '../../core/errors/errors.ts';
import { type StartupWaitOptions, whileRunning } from '../../core/model/forming.ts';
import { shortList } from '../../core/text/short-list.ts';
import type { Endpoint } from '../endpoint.ts';
import type { Members } from '../members.ts';
import { ask } from './access.ts';
import type { CephOptions } from './options.ts';

export const GATEWAY: Omit<GatewayPlan, 'name'> = { image: 'ceph', command: ['gateway.py'] };

/** The other paths are further defaults of Ceph, and those of a cluster with another name. */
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
/** A container may write its files some time after its start. */
const REFUSED_FOR_MS = 15_000;

export interface LoginOptions extends Pick<CephOptions, FileKey> {
  readonly members: Pick<Members, 'name' | 'nodes' | 'monitors' | 'files'>;
  readonly gateway: Endpoint;
}

interface Refusal {
  readonly message: string;
  readonly hint: string;
}

/**
 * Connects the gateway with the deployment's own files.
 *
 * @throws HarnessError `LOGIN_REFUSED` if a file is missing, or the monitors refuse the key
 */
export async function logIn(options: LoginOptions, waiting: StartupWaitOptions): Promise<void> {
  const { name } = options.members;
  let refusedAt: number | undefined;
  const poll = async (): Promise<PollResult<true>> => {
    const refusal = await tryLogin(options);
    if (refusal === undefined) return { done: true };
    const { message, hint } = refusal;
    refusedAt ??= waiting.clock.now();
    if (waiting.clock.now() - refusedAt < REFUSED_FOR_MS) return { state: message };
    throw new HarnessError('LOGIN_REFUSED', `${name}: ${message}`, { hint });
  };
  await whileRunning(`the monitors of ${name} accept a login`, poll, { ...waiting, everyMs: 500 });
}

/** It also tries without a keyring, because only the monitors know whether they need one. */
async function tryLogin(options: LoginOptions): Promise<Refusal | undefined> {
  const { members, gateway } = options;
  const servers = [...members.monitors, ...members.nodes];
  const machines = shortList([...new Set(servers.map(({ machine }) => machine))]);
  const missing = (key: FileKey): Refusal => ({
    message: `expected Ceph's ${key} at ${options[key] ?? FILES[key].usual}, found none on ${machines} or in the project; if it has another path, set \`${key}\``,
    hint: 'Otherwise, let the deployment put it on a monitor or an OSD. See docs/protocols/ceph.md.',
  });
  const config = await fileOf('config', options);
  if (config === undefined) return missing('config');
  const keyring = await fileOf('keyring', options);
  const users = keyring?.text.match(/(?<=^\s*\[)client\.[^\]]+/gm);
  const user = !users || users.includes(ADMIN) ? ADMIN : users[0];
  const request = {
    do: 'connect',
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
  try {
    await ask(gateway, request, z.null(), ANSWER_WITHIN_MS);
    return undefined;
  } catch (error) {
    if (codeOf(error) !== 'REFUSED') throw error;
    if (keyring === undefined) return missing('keyring');
    return {
      message: `expected the monitors to accept ${user} with ${keyring.path}, but: ${messageOf(error)}`,
      hint: `Set \`keyring\` of the system ${members.name} to that of an administrator.`,
    };
  }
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
