/** A line of blackstart.yaml. */
export interface Line {
  readonly key: string;
  readonly value: unknown;
  /** What the user must check. */
  readonly todo?: string | undefined;
  /** What the user may want to know. */
  readonly comment?: string;
  /** Set if the line is written as a comment, because the value is only an example. */
  readonly isExample?: true;
  /** A value that switches a check off. `init` tries the system with it, and offers it only as a comment. */
  readonly weaker?: { readonly value: unknown; readonly effect: string };
}

/** The setting `tls` if nothing in the project verifies the servers. */
export const unverifiedTls = (known: object = {}): Line => ({
  key: 'tls',
  value: known,
  todo: 'found nothing that verifies the certificate of the servers; correct it, or give `ca` and `serverName`',
  weaker: {
    value: { insecure: true, ...known },
    effect: 'clients accept any certificate, even an expired one',
  },
});

/** The line for a password that was not found. */
export const missingPassword = (key: string, todo: string): Line => ({
  key,
  value: '$PASSWORD',
  isExample: true,
  todo,
});

/** Empty if all servers have the usual port. */
export function portLines(
  key: string,
  servers: readonly { readonly service: string; readonly port: number }[],
  usual: number,
): readonly Line[] {
  const [port = usual, other] = new Set(servers.map((one) => one.port));
  if (other === undefined) return port === usual ? [] : [{ key, value: port }];
  return [{ key, value: Object.fromEntries(servers.map((one) => [one.service, one.port])) }];
}
