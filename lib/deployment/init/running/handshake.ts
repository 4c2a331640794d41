import { exchange } from '../../../protocols/discovery.ts';
import type { Endpoint } from '../../../protocols/endpoint.ts';
import type { ServerKind } from '../../../protocols/index.ts';
import { protocols, serverKinds } from '../../../protocols/index.ts';

export interface Handshake extends ServerKind {
  readonly hasTls: boolean;
}

/** The protocol at a port; undefined if it is no built-in one, or the server is not ready. */
export async function handshake(endpoint: Endpoint): Promise<Handshake | undefined> {
  // TLS comes first, because a web server answers a plain request at its TLS port.
  const hasTls = await acceptsTls({ ...endpoint, tls: { rejectUnauthorized: false } });
  const asked = { ...endpoint, tls: hasTls ? { rejectUnauthorized: false } : undefined };
  const hellos = new Set(protocols.map(({ discovery }) => discovery.hello));
  const answers = await Promise.all([...hellos].map((hello) => exchange(asked, hello)));
  const kind = serverKinds.find(({ signature }) => answers.some(signature.answers));
  return kind && { ...kind, hasTls };
}

/** Whether a TLS handshake with the endpoint's options succeeds. */
export const acceptsTls = async (endpoint: Endpoint): Promise<boolean> =>
  (await exchange(endpoint, undefined)) !== '';
