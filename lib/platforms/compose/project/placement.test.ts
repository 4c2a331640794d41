import { expect, test } from 'vitest';
import { literalProject } from '../testing/literal-project.ts';
import { planNamespaces } from './namespaces.ts';
import { type PlacementOptions, placeContainers } from './placement.ts';
import type { Project } from './project.ts';

const place = (project: Project, options: Partial<PlacementOptions> = {}) =>
  placeContainers(project, { machines: {}, clients: [], ...options });

const machinesOf = (...given: Parameters<typeof place>) =>
  place(...given).map(({ id, machine }) => `${id} on ${machine}`);

const namespacesOf = (project: Project, machines: PlacementOptions['machines'] = {}) =>
  planNamespaces(project, place(project, { machines }), machines).namespaces;

test('each container is a machine, unless it shares a network or prepares a volume', () => {
  const volumes = [{ type: 'volume', source: 'data', target: '/data' }];
  const project = literalProject({
    cache: { deploy: { replicas: 2 } },
    chown: { volumes },
    db: { volumes, depends_on: { chown: { condition: 'service_completed_successfully' } } },
    load: {},
    sidecar: { network_mode: 'service:db' },
  });
  expect(machinesOf(project, { clients: ['load'] })).toEqual([
    'cache-1 on cache-1',
    'cache-2 on cache-2',
    'chown on db',
    'db on db',
    'load on clients',
    'sidecar on db',
  ]);
});

test.for([
  [
    { one: { services: ['a'] }, two: { services: ['a'] } },
    'expected a on one machine, found it on one and two',
  ],
  [{ one: { services: ['a'] }, two: { services: ['b'] } }, 'expected b on the machine of a'],
  [{ c: { services: ['a'] } }, 'a machine name that is not taken, found c'],
  [{ clients: { services: ['a'] } }, 'a machine name that is not taken, found clients'],
  [{ one: { services: ['aa'] } }, "found 'aa'"],
] as const)('the machines %j are refused', ([machines, message]) => {
  expect(() =>
    place(literalProject({ a: {}, b: { network_mode: 'service:a' }, c: {} }), { machines }),
  ).toThrow(message);
});

test('host networking is the network of the machine, and other containers there keep their own', () => {
  const project = literalProject({
    a: { network_mode: 'host' },
    b: { network_mode: 'host', extra_hosts: ['vip=10.0.0.9'] },
    c: {},
  });
  const [host, own, ...rest] = namespacesOf(project, {
    ctl: { services: ['a', 'b', 'c'], address: '10.0.0.11/24', interface: 'ens3' },
  });
  expect(host).toMatchObject({
    hostname: 'ctl',
    interfaces: [{ device: 'ens3', address: '10.0.0.11' }],
    hosts: [
      ['vip', '10.0.0.9'],
      ['ctl', '10.0.0.11'],
    ],
  });
  expect([own?.machine, own?.interfaces[0]?.address, rest]).toEqual(['ctl', '172.18.0.2', []]);
});

const withSubnet = (subnet: string, ...addresses: (string | undefined)[]) =>
  literalProject(
    Object.fromEntries(
      addresses.map((address, index) => [
        `n${index}`,
        { networks: { lan: address ? { ipv4_address: address } : null } },
      ]),
    ),
    { networks: { lan: { name: 'shop_lan', ipam: { config: [{ subnet }] } } } },
  );

test('free addresses avoid the fixed ones, and so does the gateway', () => {
  const project = withSubnet('10.1.0.0/24', undefined, '10.1.0.1', '10.1.0.3');
  const { pools, namespaces } = planNamespaces(project, place(project), {});
  expect([
    pools.get('lan')?.gateway,
    ...namespaces.map(({ interfaces }) => interfaces[0]?.address),
  ]).toEqual(['10.1.0.2', '10.1.0.4', '10.1.0.1', '10.1.0.3']);
});

test.for([
  [withSubnet('10.1.0.0/24', '10.2.0.5'), 'found 10.2.0.5'],
  [withSubnet('10.1.0.0/24', '10.1.0.5', '10.1.0.5'), 'expected unique addresses'],
  [withSubnet('10.1.0.0/30', undefined, undefined), 'found too few'],
  [withSubnet('198.18.4.0/24', undefined), 'not 198.18.0.0/15'],
] as const)('addresses that cannot be given are refused (%#)', ([project, message]) => {
  expect(() => namespacesOf(project)).toThrow(message);
});

test('a container has the names that Docker gives it, and no text that is not a name', () => {
  const project = literalProject({
    db: {
      hostname: 'sql',
      container_name: 'shop-sql',
      networks: { default: { aliases: ['primary', 'x,10.9.9.9'] } },
    },
    web: { links: ['db:database'] },
  });
  const names = namespacesOf(project)[0]?.interfaces[0]?.names;
  expect(names?.[0]).toBe('shop-sql.shop_default');
  expect(names?.filter((name) => !name.includes('.'))).toEqual([
    'shop-sql',
    'db',
    'primary',
    'database',
    'sql',
  ]);
  expect(names?.join()).not.toContain('10.9.9.9');
});
