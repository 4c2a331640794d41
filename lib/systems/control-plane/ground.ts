import { virtualAddress } from '../edge/names.ts';
import { API_PORT } from '../keystone/names.ts';
import { issueToken } from '../keystone/token.ts';
import type { Ground } from '../openstack/ground.ts';

/** The account of images/galera/accounts.sql that may do everything. */
const ACCOUNT = 'blackstart:blackstart';

/** What the control plane is to OpenStack's other services. */
export const ground: Ground = {
  systems: ['galera', 'rabbitmq', 'memcached', 'keystone', 'edge'],
  broker: 'rabbitmq',
  api: (machine) => virtualAddress(machine),
  database: (machine) => `mysql+pymysql://${ACCOUNT}@${virtualAddress(machine, 'database')}`,
  logIn: (address, withinMs) =>
    issueToken({ name: 'Keystone', address, port: API_PORT }, { scope: 'project', withinMs }),
};
