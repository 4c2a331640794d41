/**
 * Processors that a cluster takes while it is measured, on average and with its harness: it must not wait for them. A
 * test that measures no time can wait.
 */
export type Demand = number | 'untimed';

/** A claim that is ready to begin, as soon as it may. */
export interface Waiting {
  readonly name: string;
  /** The lowest comes first. */
  readonly rank: number;
  /** How long it takes, as far as is known; 0 of what runs whether there is time or not. */
  readonly expectedMs: number;
  /** Whether it needs the whole machine. */
  readonly alone: boolean;
  readonly demand: Demand;
  /** What it has in common with others that it can't run beside, if anything. */
  readonly apartFrom?: string;
}

/** A claim that has begun. */
export interface UnderWay extends Pick<Waiting, 'alone' | 'demand' | 'apartFrom'> {
  /** Since it began. */
  readonly forMs: number;
  /** How much longer it should take. */
  readonly remainingMs: number;
  /** Whether all its times are taken: its cluster gives way to others from then on. */
  readonly isMeasured: boolean;
}

/** How things stand on this machine. */
export interface Situation<Claim extends Waiting> {
  readonly waiting: readonly Claim[];
  readonly running: readonly UnderWay[];
  readonly processors: number;
  /** Processors that nobody used of late, on average. */
  readonly idleProcessors: number;
  /** So much may be demanded at a time, however idle the processors are. */
  readonly carried: number;
  /** Until everything must have ended; Infinity without a limit. */
  readonly leftMs: number;
}

/** As long as a new cluster needs to be felt. */
const FELT_WITHIN_MS = 5_000;

/** Claims that can't end in time any more. */
export const tooLate = <Claim extends Waiting>({
  waiting,
  leftMs,
}: Situation<Claim>): readonly Claim[] => waiting.filter(({ expectedMs }) => expectedMs > leftMs);

/**
 * The claim that begins now, if one does. One always may; another cluster is started beside those that
 * stand when there is room for it, so that it does not take the time that they are measured by. While the first in
 * order waits for room, others may begin that should end before those that stand.
 */
export function nextClaim<Claim extends Waiting>(situation: Situation<Claim>): Claim | undefined {
  const { waiting, running } = situation;
  const isKeptApart = ({ apartFrom }: Claim) =>
    apartFrom !== undefined && running.some((one) => one.apartFrom === apartFrom);
  const inOrder = waiting
    .filter((claim) => !isKeptApart(claim))
    .toSorted((one, other) => one.rank - other.rank);
  const [first] = inOrder;
  if (first === undefined || running.length === 0) return first;
  if (running.some(({ alone }) => alone)) return undefined;
  const endsInMs = Math.max(0, ...running.map(({ remainingMs }) => remainingMs));
  return inOrder.find(
    (claim) =>
      !claim.alone &&
      (claim === first || claim.expectedMs <= endsInMs) &&
      hasRoom(claim, situation),
  );
}

/** Tests that measure no time keep every processor at work, also where other programs leave none idle. */
function hasRoom(
  { demand }: Waiting,
  { running, processors, idleProcessors, carried }: Situation<Waiting>,
): boolean {
  if (demand === 'untimed')
    return running.length <= processors && running.every((one) => one.demand === 'untimed');
  if (running.some(({ forMs }) => forMs < FELT_WITHIN_MS)) return false;
  if (running.length === 1 && running.every((one) => demandOf(one, carried) === 0)) return true;
  const demanded = running.reduce((sum, one) => sum + demandOf(one, carried), demand);
  return demanded <= carried && idleProcessors >= demand;
}

/** One that takes most of the host keeps its room to its end: the next of its suite would wait long to get it back. */
function demandOf({ demand, isMeasured }: UnderWay, carried: number): number {
  if (demand === 'untimed') return Infinity;
  return isMeasured && demand <= carried / 2 ? 0 : demand;
}
