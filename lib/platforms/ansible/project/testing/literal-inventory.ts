import type { Inventory, InventoryHost } from '../inventory.ts';

export const hostAt = (
  name: string,
  host = name,
  variables: InventoryHost['variables'] = {},
): InventoryHost => ({ name, host, user: 'root', port: 22, connection: 'ssh', variables });

export const inventoryWith = (given: Partial<Inventory>): Inventory => ({
  hosts: [],
  unread: [],
  gaps: [],
  groups: {},
  vaulted: [],
  addresses: [],
  keys: [],
  replaced: [],
  ...given,
});
