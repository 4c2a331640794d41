import { z } from 'zod';

const mountSchema = z.looseObject({
  type: z.string(),
  source: z.string().optional(),
  target: z.string(),
  read_only: z.boolean().optional(),
  volume: z.looseObject({}).optional(),
});

const attachmentSchema = z.looseObject({
  aliases: z.array(z.string()).optional(),
  ipv4_address: z.string().optional(),
  ipv6_address: z.string().optional(),
  mac_address: z.string().optional(),
  interface_name: z.string().optional(),
  priority: z.number().optional(),
  gw_priority: z.number().optional(),
});

const words = z.array(z.string());
const hooks = z.array(z.looseObject({ command: words.nullish() }));
const usedFiles = z.array(z.looseObject({ source: z.string(), target: z.string().optional() }));

/** Only the keys that Blackstart reads are described. All others are passed on to Compose. */
const serviceSchema = z.looseObject({
  image: z.string().optional(),
  build: z
    .looseObject({
      context: z.string().default('.'),
      dockerfile: z.string().optional(),
      dockerfile_inline: z.string().optional(),
      args: z.record(z.string(), z.string().nullable()).optional(),
      additional_contexts: z.record(z.string(), z.string()).optional(),
      tags: words.optional(),
      secrets: usedFiles.optional(),
    })
    .optional(),
  pull_policy: z.string().optional(),
  platform: z.string().optional(),
  container_name: z.string().optional(),
  hostname: z.string().optional(),
  domainname: z.string().optional(),
  command: words.nullish(),
  entrypoint: words.nullish(),
  environment: z.record(z.string(), z.string().nullable()).optional(),
  depends_on: z.record(z.string(), z.looseObject({ condition: z.string() })).optional(),
  restart: z.string().optional(),
  scale: z.int().optional(),
  deploy: z
    .looseObject({
      replicas: z.int().optional(),
      resources: z
        .looseObject({
          reservations: z
            .looseObject({
              memory: z.coerce.string().optional(),
              devices: z.array(z.unknown()).optional(),
            })
            .optional(),
        })
        .optional(),
    })
    .optional(),
  mem_reservation: z.coerce.string().optional(),
  network_mode: z.string().optional(),
  networks: z.record(z.string(), attachmentSchema.nullable()).optional(),
  mac_address: z.string().optional(),
  links: words.optional(),
  extra_hosts: z.union([words, z.record(z.string(), z.string())]).optional(),
  dns_search: words.optional(),
  dns_opt: words.optional(),
  ports: z.array(z.looseObject({ target: z.int(), protocol: z.string().optional() })).optional(),
  expose: words.optional(),
  volumes: z.array(mountSchema).optional(),
  volumes_from: words.optional(),
  tmpfs: words.optional(),
  configs: usedFiles.optional(),
  secrets: usedFiles.optional(),
  privileged: z.boolean().optional(),
  cap_add: words.optional(),
  cap_drop: words.optional(),
  runtime: z.string().optional(),
  init: z.boolean().optional(),
  ulimits: z
    .looseObject({
      stack: z.union([z.number(), z.looseObject({ soft: z.number().optional() })]).optional(),
    })
    .optional(),
  healthcheck: z
    .looseObject({ test: words.optional(), disable: z.boolean().optional() })
    .optional(),
  security_opt: words.optional(),
  pid: z.string().optional(),
  ipc: z.string().optional(),
  labels: z.record(z.string(), z.string()).optional(),
  pre_start: z.array(z.looseObject({ image: z.string().optional() })).optional(),
  post_start: hooks.optional(),
  pre_stop: hooks.optional(),
});

const fileSchema = z.looseObject({
  file: z.string().optional(),
  environment: z.string().optional(),
  content: z.string().optional(),
});

const named = <Schema extends z.ZodType>(schema: Schema) =>
  z.record(z.string(), schema).default({});

/** The output of `docker compose config --format json`. */
export const projectSchema = z.looseObject({
  name: z.string(),
  services: named(serviceSchema),
  networks: named(
    z.looseObject({
      name: z.string().optional(),
      internal: z.boolean().optional(),
      enable_ipv6: z.boolean().optional(),
      driver_opts: z.record(z.string(), z.string()).optional(),
      ipam: z
        .looseObject({
          config: z
            .array(
              z.looseObject({
                subnet: z.string().optional(),
                gateway: z.string().optional(),
                ip_range: z.string().optional(),
                aux_addresses: z.record(z.string(), z.string()).optional(),
              }),
            )
            .optional(),
        })
        .optional(),
    }),
  ),
  volumes: named(
    z.looseObject({
      name: z.string().optional(),
      external: z.unknown().optional(),
      driver: z.string().optional(),
      driver_opts: z.record(z.string(), z.string()).optional(),
    }),
  ),
  configs: named(fileSchema),
  secrets: named(fileSchema),
});

export type Project = z.infer<typeof projectSchema>;
export type ComposeService = z.infer<typeof serviceSchema>;
export type Mount = z.infer<typeof mountSchema>;

/** A service that is known to exist. */
export function serviceIn({ services }: Project, name: string): ComposeService {
  const service = services[name];
  if (service === undefined) throw new RangeError(`the project has no service ${name}`);
  return service;
}

/** All that needs an image, by name: the services, and their `pre_start` hooks that have another one. */
export const imageUsersOf = ({
  services,
}: Project): readonly (readonly [string, ComposeService])[] =>
  Object.entries(services).flatMap(([name, service]) => [
    [name, service] as const,
    ...(service.pre_start ?? []).flatMap(({ image = service.image }, index) =>
      image === service.image
        ? []
        : [[hookName(name, index), { image, pull_policy: service.pull_policy }] as const],
    ),
  ]);

/** The name of a `pre_start` hook among the users of images. */
export const hookName = (service: string, index: number): string =>
  `${service}.pre_start.${index + 1}`;

/** A value as a container gets it. Compose prints `$` as `$$`, so that it can read its output again. */
export const unescaped = (text: string): string => text.replaceAll('$$', () => '$');

/** The inverse of `unescaped`. */
export const escaped = (text: string): string => text.replaceAll('$', () => '$$');

/** The TCP ports that a service publishes or exposes. */
export const declaredPorts = ({ ports = [], expose = [] }: ComposeService): readonly number[] => [
  ...new Set([
    ...ports.filter(({ protocol = 'tcp' }) => protocol === 'tcp').map(({ target }) => target),
    ...expose.filter((port) => /^\d+(\/tcp)?$/.test(port)).map((port) => Number.parseInt(port, 10)),
  ]),
];

/** The entries of `extra_hosts`. Versions of Compose print them in three forms. */
export const extraHostsOf = ({
  extra_hosts: hosts = [],
}: ComposeService): readonly (readonly [string, string])[] =>
  Array.isArray(hosts)
    ? hosts.map((entry) => {
        const at = entry.search(/[=:]/);
        return [entry.slice(0, at), entry.slice(at + 1)] as const;
      })
    : Object.entries(hosts);

/** Whether another service waits for this one to complete, which makes it a one-off job. */
export const isAwaitedJob = ({ services }: Project, name: string): boolean =>
  Object.values(services).some(
    ({ depends_on: needed = {} }) => needed[name]?.condition === 'service_completed_successfully',
  );
