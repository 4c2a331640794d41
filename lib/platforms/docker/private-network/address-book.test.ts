import { expect, test } from 'vitest';
import { planNamespaces } from '../../compose/project/namespaces.ts';
import { placeContainers } from '../../compose/project/placement.ts';
import { literalProject } from '../../compose/testing/literal-project.ts';
import { type AddressBook, addressBook } from './address-book.ts';

/** `db` and `proxy` share the networks `a` and `b`. The settings are those of `a`, and of `proxy` in `b`. */
function bookOf(a: object, inB: object = {}): AddressBook {
  const project = literalProject(
    {
      db: { networks: { a: null, b: { aliases: ['only-b'] } } },
      proxy: { networks: { a: null, b: inB } },
    },
    { networks: { a: { name: 'shop_a', ...a }, b: { name: 'shop_b' } } },
  );
  const placed = placeContainers(project, { machines: {}, clients: [] });
  const { pools, namespaces } = planNamespaces(project, placed, {});
  return addressBook({ namespaces, networks: [...pools.values()], reachable: [] });
}

test.for([
  [{}, {}, '172.18.0.2'],
  [{}, { priority: 9 }, '172.18.0.2'],
  [{}, { gw_priority: 1 }, '172.19.0.2'],
  [{ internal: true }, {}, '172.19.0.2'],
  [{ name: 'z' }, {}, '172.19.0.2'],
  [{ name: 'z', enable_ipv6: true }, {}, '172.18.0.2'],
] as const)('with %j and %j, a name in two networks resolves to %s', ([a, inB, expected]) => {
  const records = bookOf(a, inB).recordsFor('proxy');
  const addressesOf = (name: string) =>
    records.filter(({ names }) => names.includes(name)).map(({ address }) => address);
  expect(addressesOf('db')).toEqual([expected]);
  expect(addressesOf('only-b')).toEqual(['172.19.0.2']);
});

test('neither a container nor its replacement gets a reserved address', () => {
  const reserved = { first: '10.1.0.2', middle: '10.1.0.128' };
  const book = bookOf({ ipam: { config: [{ subnet: '10.1.0.0/24', aux_addresses: reserved }] } });
  expect(book.current('db').interfaces[0]?.address).toBe('10.1.0.3');
  book.change('db', { address: 'new', hostname: undefined });
  expect(book.current('db').interfaces[0]?.address).toBe('10.1.0.127');
});

test.for(['jumbo', '10', '1400 up'])('the MTU %j is refused', (mtu) => {
  expect(() => bookOf({ driver_opts: { 'com.docker.network.driver.mtu': mtu } })).toThrow(
    'expected an MTU from 68 to 65535 for the network a',
  );
});
