/** A host, as Ansible reports it. */
export interface InventoryHost {
  readonly name: string;
  /** Its `ansible_host`: an address or a name. */
  readonly host: string;
  readonly user: string;
  readonly port: number;
  readonly connection: string;
  /** Templated, by their paths such as `users.0.password`. Those that need facts are missing. */
  readonly variables: Readonly<Record<string, string>>;
  /** The paths that have another value in some play or role. */
  readonly ambiguous?: readonly string[];
}

/** What ask.py reports. */
export interface Inventory {
  /** Those within the limit, without the control node. */
  readonly hosts: readonly InventoryHost[];
  /** The inventories that Ansible ignores because it cannot parse them, each with its error. */
  readonly unread: readonly string[];
  /** Why a command, or one of its playbooks, could not be read to its end. */
  readonly gaps: readonly string[];
  /** The same hosts by group. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  /** Every value of the vault, and those of its passwords that are in files. */
  readonly vaulted: readonly string[];
  /** The IPv4 addresses in the files and variables, also those of hosts outside the limit. */
  readonly addresses: readonly string[];
  /** The SSH keys that the inventory names. */
  readonly keys: readonly string[];
  /** Other values, such as those of another play or role. They may be passwords too. */
  readonly replaced: readonly (readonly [path: string, value: string])[];
}

export const MAX_HOSTS = 16;
