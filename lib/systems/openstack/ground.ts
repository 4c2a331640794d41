import type { Host } from '../../core/machine.ts';

/** What OpenStack's services stand on, all of it other systems'; as it is seen from a machine. */
export interface Ground {
  /** Those that must be formed first. */
  readonly systems: readonly string[];
  /** The one of them that carries remote procedure calls. */
  readonly broker: string;
  /** The address of all APIs, Keystone's included. */
  readonly api: (machine: Host) => string;
  /** An account that may make databases: `mysql+pymysql://user:password@host`. */
  readonly database: (machine: Host) => string;
  /** A token of an administrator, from Keystone at an address; rejects where it gives none. */
  readonly logIn: (address: string, withinMs: number) => Promise<string>;
}
