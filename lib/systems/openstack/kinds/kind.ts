import type { Daemon } from '../daemons.ts';
import type { User } from '../user.ts';

/** The state of a thing that is as it was ordered; any other is in the product's own word. */
export const DONE = 'done';

export interface Thing {
  readonly id: string;
  readonly name: string;
  readonly state: string;
}

/** What users order of one API. */
export interface Kind {
  readonly api: Daemon;
  /** The states in which a thing may still get done. */
  readonly underWay: readonly string[];
  /** Makes what orders refer to, unless it is there. */
  readonly prepare?: (user: User) => Promise<void>;
  /** Resolves when the order is accepted. */
  order(user: User, name: string): Promise<Thing>;
  stateOf(user: User, thing: Thing): Promise<string>;
  /** Of every page. */
  list(user: User): Promise<readonly Thing[]>;
}
