import type { User } from '../clients/user.ts';
import type { Daemon } from '../daemons.ts';

/** The state of a completed resource. All other states use the product's own names. */
export const DONE = 'done';

export interface Resource {
  readonly id: string;
  readonly name: string;
  readonly state: string;
}

/** A kind of resource that users create through one API. */
export interface ResourceKind {
  readonly api: Daemon;
  /** The states from which a resource may still complete. */
  readonly underWay: readonly string[];
  /** Creates the prerequisites of orders, unless they exist. */
  readonly prepare?: (user: User) => Promise<void>;
  /** Resolves when the order is accepted. */
  order(user: User, name: string): Promise<Resource>;
  stateOf(user: User, thing: Resource): Promise<string>;
  /** Lists all resources, from every page. */
  list(user: User): Promise<readonly Resource[]>;
}
