import type { Service } from '../../core/cluster/service.ts';
import { HarnessError } from '../../core/errors/errors.ts';

/** A key that the gateway's librados cannot read. It then rejects the whole keyring. */
export interface UnreadableKey {
  readonly path: string;
  readonly entity: string;
  readonly type: string;
}

/** A key begins with its type, as two bytes. See CEPH_CRYPTO_* in Ceph's src/include/ceph_fs.h. */
const AES = 1;
const AES256K = 2;

/** After its type, a key has a time, a length and at least 16 bytes. */
const SHORTEST_KEY_BYTES = 28;

export function unreadableKeyIn(keyring: {
  readonly path: string;
  readonly text: string;
}): UnreadableKey | undefined {
  const keys = keyring.text.matchAll(/^\s*\[([^\]]+)\][^[]*?^\s*key\s*=\s*"?([\w+/=]+)/gm);
  for (const [, entity = '', text = ''] of keys) {
    const key = Buffer.from(text, 'base64');
    // Anything else is no key at all, and Ceph reports that.
    const isKey = key.length >= SHORTEST_KEY_BYTES && key.readUInt16LE(10) === key.length - 12;
    const type = isKey ? key.readUInt16LE(0) : AES;
    if (type > AES)
      return { path: keyring.path, entity, type: type === AES256K ? 'aes256k' : `number ${type}` };
  }
  return undefined;
}

/** The steps are those of "Upgrading and Rotating CephX Keys" in Ceph's manual. */
const REMEDY =
  'The key is valid, but this client is too old for it. For the test, let the deployment run `ceph mon set auth_allowed_ciphers aes,aes256k`, and give Blackstart a key of the type aes. docs/protocols/ceph.md has the commands, under "Key types".';

/** The error for such a key. It asks one of the daemons' services for the version of the cluster. */
export async function keyTypeError(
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
