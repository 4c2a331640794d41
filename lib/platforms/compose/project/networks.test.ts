import { expect, test } from 'vitest';
import { literalProject } from '../testing/literal-project.ts';
import { addressPools } from './networks.ts';

const poolFor = (network: object, ...addresses: string[]) => {
  const services = addresses.map((one) => [one, { networks: { lan: { ipv4_address: one } } }]);
  const project = {
    ...literalProject(Object.fromEntries(services)),
    networks: { lan: { ...network } },
  };
  return addressPools(['lan'], project, {}).get('lan');
};

test('only an external network gets a subnet around its fixed addresses', () => {
  expect(poolFor({ external: true }, '192.168.10.10')).toMatchObject({
    gateway: '192.168.10.1',
    prefixLength: 24,
  });
  expect(poolFor({ external: true }, '10.5.0.2', '10.5.1.2')).toMatchObject({ prefixLength: 16 });
  expect(() => poolFor({}, '192.168.10.10')).toThrow('found 192.168.10.10');
});
