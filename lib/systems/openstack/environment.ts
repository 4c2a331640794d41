import type { Host } from '../../core/cluster/machine.ts';
import type { Infrastructure } from './infrastructure.ts';

const KEYSTONE_PORT = 5_000;

/** The run-specific settings, as oslo.config environment variables. */
export function environmentOf(
  { name, port }: { readonly name: string; readonly port: number },
  self: Host,
  { api, database }: Infrastructure,
): Readonly<Record<string, string>> {
  const [project] = name.split('-');
  const keystone = `http://${api(self)}:${KEYSTONE_PORT}/v3`;
  return {
    OPENSTACK_ADDRESS: self.address,
    OPENSTACK_PORT: `${port}`,
    OPENSTACK_API: api(self),
    OPENSTACK_DATABASE: database(self),
    OS_DEFAULT__HOST: self.name,
    OS_DEFAULT__MY_IP: self.address,
    OS_DATABASE__CONNECTION: `${database(self)}/${project}`,
    OS_API_DATABASE__CONNECTION: `${database(self)}/nova_api`,
    OS_PLACEMENT_DATABASE__CONNECTION: `${database(self)}/placement`,
    OS_DEFAULT__OS_PRIVILEGED_USER_AUTH_URL: keystone,
    OS_PLACEMENT__AUTH_URL: keystone,
    OS_KEYSTONE_AUTHTOKEN__AUTH_URL: keystone,
    OS_KEYSTONE_AUTHTOKEN__WWW_AUTHENTICATE_URI: keystone,
  };
}
