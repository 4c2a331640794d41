import { z } from 'zod';
import { UsageError } from '../core/errors/errors.ts';
import { addressLike } from '../core/schema/address.ts';
import { maskable } from '../core/text/masker.ts';
import { assignedSecretsIn, MASK, SECRET_NAME } from '../core/text/secrets.ts';

const places = [
  z.strictObject({ secret: z.string().describe('The name of one of the project’s secrets.') }),
  z.strictObject({
    file: z.string().describe('A file, relative to the project’s folder.'),
    after: z
      .union([z.string().min(1), z.array(z.string().min(1)).min(1).readonly()])
      .exactOptional()
      .describe(
        'The text before the value, such as requirepass, or texts that follow each other, such as [superuser, password]. Default: the first line is the value.',
      ),
  }),
  z.strictObject({
    option: z
      .string()
      .describe('An option in the service’s command or in a mounted file, such as requirepass.'),
  }),
] as const;

export const reference = z.union([z.string(), ...places]);

/** A string must be `$VARIABLE`. `whyNoReference` checks that, because a schema's message quotes the value. */
export const password = reference;

export const port = z.int().min(1).max(65_535);

export const ports = z.union([port, z.record(z.string(), port)]);

const path = (what: string) =>
  z.string().exactOptional().describe(`${what}, relative to the project’s folder.`);

const tls = z.strictObject({
  ca: path('The certificate authority. Default: those that Node.js trusts. A file'),
  cert: path('The client’s certificate, if the server asks for one. A file'),
  key: path('The key of that certificate. A file'),
  serverName: z
    .string()
    .exactOptional()
    .describe(
      'The name that the certificate must have. Default: the name that clients connect to.',
    ),
  insecure: z.boolean().exactOptional().describe('Accept any certificate. Default: false.'),
  endsAt: z
    .literal('proxy')
    .exactOptional()
    .describe('Set it if only the proxy in `through` has TLS. Default: the nodes have TLS too.'),
});

export const names = z.array(z.string()).readonly();

export const commonOptions = {
  nodes: names.describe('The services that are its nodes. No two may be on one machine.'),
  data: z
    .array(z.string().startsWith('/'))
    .readonly()
    .exactOptional()
    .describe(
      'Folders of the nodes to put on the machine’s disk, if no volume covers their data. Default: no folders.',
    ),
  cache: z
    .boolean()
    .exactOptional()
    .describe(
      'Set it if the system may lose its data (docs/guides/data.md). Default: false, so it is a store, whatever its servers are set to.',
    ),
};

export const wireOptions = {
  ...commonOptions,
  port: ports
    .exactOptional()
    .describe(
      'The port of the nodes, or of each by its service. Default: the protocol’s usual port.',
    ),
  through: addressLike(
    /^[\w.-]+:\d{1,5}$|^[\w.-]+\/[\w.@-]+:\d{1,5}$/,
    'expected a service or a virtual IP with a port, such as haproxy:3306',
  )
    .exactOptional()
    .describe(
      'The proxy or virtual IP to which clients connect, such as haproxy:3306. Default: the nodes.',
    ),
  activePassive: z
    .boolean()
    .exactOptional()
    .describe(
      'Set it if the server runs only on the node with the virtual IP in `through` (docs/guides/fencing.md). Default: false.',
    ),
  tls: tls.exactOptional().describe('Set it if clients use TLS. Default: no TLS.'),
};

export const loginOptions = (usual: string, usualPassword = 'no password') => ({
  user: reference.exactOptional().describe(`The user, or a reference to it. Default: ${usual}.`),
  password: password
    .exactOptional()
    .describe(`A reference to the password, such as $DB_PASSWORD. Default: ${usualPassword}.`),
});

export type Reference = z.output<typeof reference>;
export type Ports = z.output<typeof ports>;
export type TlsOptions = z.output<typeof tls>;

/** The options that mean the same in every protocol that has them. */
export interface SystemOptions extends z.output<z.ZodObject<typeof wireOptions>> {
  readonly protocol: string;
  readonly password?: Reference;
  readonly preloadMiB?: number;
}

/** A text with variables in it, a reference, or a list of both that is joined. */
export const template = z.union([reference, z.number(), z.boolean(), z.array(reference)]);

export type Template = z.output<typeof template>;

const VARIABLE = /\$\$|\$\{\w+(?:\.[\w-]+)*\}|\$[a-z_]\w*(?:\.[\w-]+)*/gi;

/** Replaces each reference by its value, and `$$` by `$`. */
export const fill = (given: Template, resolve: (reference: Reference) => string): string =>
  [given]
    .flat()
    .map((part) =>
      typeof part === 'object'
        ? resolve(part)
        : String(part).replaceAll(VARIABLE, (found) => (found === '$$' ? '$' : resolve(found))),
    )
    .join('');

/**
 * The references in the value of a header, a field or a variable with this name.
 *
 * @throws UsageError if it has a secret itself
 */
export function referencesIn(name: string, given: Template): readonly Reference[] {
  const found: Reference[] = [];
  const rest = fill(given, (one) => {
    found.push(one);
    return MASK;
  });
  const needsOne = SECRET_NAME.test(name) || /authorization$/i.test(name);
  const hasSecret =
    (needsOne && found.length === 0 && maskable([rest]).length > 0) ||
    assignedSecretsIn(rest).length > 0 ||
    /\/\/[^/\s:@]*:[^/\s*]+@/.test(rest);
  if (!hasSecret) return found;
  throw new UsageError(
    `expected a reference such as $VARIABLE in ${name}; a secret itself would be stored with each run`,
    { hint: 'docs/reference/deployment.md shows how to refer to credentials.' },
  );
}
