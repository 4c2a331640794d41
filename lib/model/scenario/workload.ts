import { z } from 'zod';
import type { Fact } from '../../history/format/values.ts';
import type { OpenedConnections } from '../../history/step-result.ts';
import type { Operation } from './system.ts';

/**
 * Operations on one system, due at a rate. The operations are defined in lib/workloads.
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

/** Far beyond what one process can do. It would only run out of memory. */
export const MAX_LOAD = 1_000_000;

/** Linux has 28,232 local ports for the connections to one server. */
const MAX_CONNECTIONS = 20_000;

export const loadChangeSchema = z.strictObject({
  workload: z.string().describe('The name of a workload of the scenario.'),
  action: z
    .enum(['start', 'stop'])
    .exactOptional()
    .describe(
      'Starts or stops its clients. A workload whose first action is start is idle until then. Default: no change.',
    ),
  ratePerSecond: z
    .number()
    .positive()
    .max(MAX_LOAD)
    .exactOptional()
    .describe('Its rate from now on. Default: no change.'),
  consumers: z
    .enum(['start', 'stop'])
    .exactOptional()
    .describe('For a queue: stops or starts only its consumers. Default: no change.'),
  connections: z
    .int()
    .min(0)
    .max(MAX_CONNECTIONS)
    .exactOptional()
    .describe(
      'How many further connections log in as its clients do, and stay open. 0 closes them. Default: no change.',
    ),
});

/** A change of one workload during a run. What it leaves out stays as it is. */
export type LoadChange = z.output<typeof loadChangeSchema>;

/** A change that has begun. */
export interface BegunChange {
  /** Waits for the connections, if it opens some. A string says why Blackstart could not try. */
  connections(signal?: AbortSignal): Promise<OpenedConnections | string | undefined>;
}

/** How many messages a consumer fetches before it acknowledges them. */
export const RECEIVE_BATCH = 10;

/** The ranges that a read of a set asks for begin and end at multiples of this. */
export const SEGMENT_ELEMENTS = 5_000;

/** The number of the segment in which an element of a set lies. */
export const segmentOf = (element: number): number => Math.floor(element / SEGMENT_ELEMENTS);

/** Whether an operation is that of a queue's consumer. */
export const isReceive = ({ f }: Pick<Operation, 'f'>): boolean => f === 'receive';

/** Whether a client's own cache may acknowledge an operation, without any server. */
export const isCached = ({ f }: Pick<Operation, 'f'>): boolean => f === 'write-unflushed';

/** The time between two probes. In a closed loop, a client without a response probes again only after its timeout. */
export const probeIntervalMs = ({ ratePerSecond, closedLoop, timeoutMs }: Workload): number =>
  Math.max(1_000 / ratePerSecond, closedLoop ? timeoutMs : 0);

/** How many objects the data model `objects` gets in turn, unless its setting `names` gives that number. */
export const USUAL_OBJECTS = 20;
