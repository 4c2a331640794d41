import { virtualAddress } from '../edge/names.ts';
import { issueToken } from '../keystone/clients/login.ts';
import { API_PORT } from '../keystone/names.ts';
import type { Infrastructure } from '../openstack/infrastructure.ts';

/** The account in images/galera/accounts.sql that has all privileges. */
const ACCOUNT = 'blackstart:blackstart';

/** The infrastructure that the control plane provides to the other OpenStack services. */
export const infrastructure: Infrastructure = {
  systems: ['galera', 'rabbitmq', 'memcached', 'keystone', 'edge'],
  broker: 'rabbitmq',
  api: (machine) => virtualAddress(machine),
  database: (machine) => `mysql+pymysql://${ACCOUNT}@${virtualAddress(machine, 'database')}`,
  logIn: (address, withinMs) =>
    issueToken({ name: 'Keystone', address, port: API_PORT }, { scope: 'project', withinMs }),
};
