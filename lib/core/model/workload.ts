import type { Fact } from '../history/format/values.ts';
import type { Operation } from './system.ts';

/**
 * Operations on one system, due at a constant rate. The operations are defined in lib/scenario/workloads.
 */
export interface Workload {
  readonly name: string;
  readonly system: string;
  readonly vocabulary: string;
  /** What the measures need to know about it, for example the total of all accounts. */
  readonly settings?: Readonly<Record<string, Fact>>;
  readonly ratePerSecond: number;
  /** Set if each client waits for a response before its next operation. The rate is then a limit. */
  readonly closedLoop?: true;
  /** How many clients share the rate. */
  readonly lanes: number;
  /** A probe is good if it succeeds within this time after it was due. */
  readonly deadlineMs: number;
  /** A client gives up after this; the operation is then `info`. */
  readonly timeoutMs: number;
  /** Creates the operation with this id. Ids count from 0, and each is requested once. */
  readonly operation: (id: number) => Operation;
}
