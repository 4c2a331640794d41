/**
 * What it asks of the processors. Clusters that are measured must not wait for them, and some take far more than others
 * when their nodes start. A test that measures no time can wait.
 */
export type Demand = 'heavy' | 'light' | 'untimed';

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
}

/** How things stand on this machine. */
export interface Situation<Claim extends Waiting> {
  readonly waiting: readonly Claim[];
  readonly running: readonly UnderWay[];
  readonly processors: number;
  /** Processors that nobody used of late, on average. */
  readonly idleProcessors: number;
  /** So many may run at a time, however idle the processors are. */
  readonly atMost: number;
  /** Until everything must have ended; Infinity without a limit. */
  readonly leftMs: number;
}

/** What a cluster takes at its busiest, in processors, as when its nodes start again. */
const ROOM: Readonly<Record<Demand, number>> = { heavy: 0.8, light: 0.5, untimed: 0.5 };
/** As long as a new cluster needs to show what it takes. */
const SHOWS_WITHIN_MS: Readonly<Record<Demand, number>> = {
  heavy: 15_000,
  light: 6_000,
  untimed: 6_000,
};

/** Claims that can't end in time any more. */
export const tooLate = <Claim extends Waiting>({
  waiting,
  leftMs,
}: Situation<Claim>): readonly Claim[] => waiting.filter(({ expectedMs }) => expectedMs > leftMs);

/**
 * The claim that begins now, if one does. One always may; another cluster is started beside those that
 * stand when there is room for it, so that it does not take the time that they are measured by. While the first in
 * order waits for the whole machine, others may begin that should end before it can.
 */
export function nextClaim<Claim extends Waiting>(situation: Situation<Claim>): Claim | undefined {
  const { waiting, running } = situation;
  const inOrder = waiting.toSorted((one, other) => one.rank - other.rank);
  const [first] = inOrder;
  if (first === undefined || running.length === 0) return first;
  if (running.length >= situation.atMost) return undefined;
  if (running.some(({ alone }) => alone)) return undefined;
  const endsInMs = Math.max(...running.map(({ remainingMs }) => remainingMs));
  const fits = ({ alone, expectedMs, apartFrom }: Claim) =>
    !alone &&
    (!first.alone || expectedMs <= endsInMs) &&
    (apartFrom === undefined || !running.some((one) => one.apartFrom === apartFrom));
  const next = inOrder.find(fits);
  // A light one does not overtake: the heavy ones would be left to run beside each other.
  return next !== undefined && hasRoom(next, situation) ? next : undefined;
}

/** Tests that measure no time keep every processor at work, also where other programs leave none idle. */
function hasRoom(
  { demand }: Waiting,
  { running, processors, idleProcessors }: Situation<Waiting>,
): boolean {
  const isUntimed = [demand, ...running.map((one) => one.demand)].every((one) => one === 'untimed');
  if (isUntimed && running.length <= processors) return true;
  const haveShown = running.every((one) => one.forMs >= SHOWS_WITHIN_MS[one.demand]);
  return haveShown && idleProcessors >= ROOM[demand];
}
