import type { Clock } from '../../../core/async/clock.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { keyHistory } from './key-history.ts';
import type { RegisterOperation } from './operation.ts';
import { type Limits, search } from './search.ts';
import { type StuckKey, stuckKey } from './stuck.ts';

/** Resource limits for the whole check. If a limit is reached, the verdict is unknown. */
export interface RegisterCaps {
  readonly timeMs: number;
  /** The estimated memory of the visited configurations. Keys are searched one at a time. */
  readonly memoryMiB: number;
}

export interface RegisterOptions {
  readonly caps: RegisterCaps;
  readonly clock: Pick<Clock, 'now'>;
}

/** A key whose search reached a limit before it had a result. */
export interface UndecidedKey {
  readonly key: number;
  readonly cap: keyof RegisterCaps;
  readonly reason: string;
}

export interface RegisterResult {
  /**
   * `not-linearizable` if any key is not linearizable. Otherwise `unknown` if any key is undecided.
   */
  readonly verdict: 'linearizable' | 'not-linearizable' | 'unknown';
  /** Every key that is not linearizable, ascending. */
  readonly keys: readonly StuckKey[];
  /** Ascending. */
  readonly undecided: readonly UndecidedKey[];
}

interface Subject {
  readonly key: number;
  readonly operations: readonly RegisterOperation[];
}

type KeyResult =
  | { readonly is: 'linearizable' }
  | { readonly is: 'stuck'; readonly stuck: StuckKey }
  | { readonly is: 'undecided'; readonly cap: keyof RegisterCaps; readonly subject: Subject };

/**
 * Checks whether registers with read, write and compare-and-set are linearizable. Each key is
 * checked separately: a history is linearizable if it is linearizable for each object (Herlihy &
 * Wing, "Linearizability: a correctness condition for concurrent objects", 1990, theorem 1).
 *
 * A register is empty before its first write. If one operation ends at the instant at which another
 * begins, they count as concurrent. The result depends only on the operations and on `caps`.
 */
export function checkRegister(
  operations: readonly RegisterOperation[],
  { caps, clock }: RegisterOptions,
): RegisterResult {
  const subjects = [...Map.groupBy(operations, ({ key }) => key)]
    .map(([key, own]): Subject => ({ key, operations: own }))
    .sort((one, other) => one.key - other.key);
  const answers = searchAll(subjects, caps, clock);
  const keys = answers.flatMap((answer) => (answer.is === 'stuck' ? [answer.stuck] : []));
  const undecided = answers.flatMap((answer) =>
    answer.is === 'undecided' ? [undecidedKey(answer.subject, answer.cap, caps)] : [],
  );
  return {
    verdict: verdictOf(keys, undecided),
    keys: keys.sort(byKey),
    undecided: undecided.sort(byKey),
  };
}

const byKey = (one: { readonly key: number }, other: { readonly key: number }): number =>
  one.key - other.key;

function verdictOf(
  keys: readonly StuckKey[],
  undecided: readonly UndecidedKey[],
): RegisterResult['verdict'] {
  if (keys.length > 0) return 'not-linearizable';
  return undecided.length > 0 ? 'unknown' : 'linearizable';
}

/**
 * Searches each key within its share of the time, then retries the undecided keys in the remaining
 * time. So a key that cannot be decided never hides a violation on another key.
 */
function searchAll(
  subjects: readonly Subject[],
  { timeMs, memoryMiB }: RegisterCaps,
  { now }: Pick<Clock, 'now'>,
): readonly KeyResult[] {
  const end = now() + timeMs;
  const bytes = memoryMiB * 2 ** 20;
  const share = (subject: Subject, left: number): KeyResult => {
    const time = now();
    return searchKey(subject, { until: time + (end - time) / left, now, bytes });
  };
  const first = subjects.map((subject, index) => share(subject, subjects.length - index));
  const late = first.flatMap((answer) => (isLate(answer) ? [answer.subject] : []));
  const again = late.map((subject, index) => share(subject, late.length - index));
  return [...first.filter((answer) => !isLate(answer)), ...again];
}

const isLate = (answer: KeyResult): answer is Extract<KeyResult, { is: 'undecided' }> =>
  answer.is === 'undecided' && answer.cap === 'timeMs';

function searchKey(subject: Subject, limits: Limits): KeyResult {
  const history = keyHistory(subject.key, subject.operations);
  const found = search(history, limits);
  switch (found.found) {
    case 'order':
      return { is: 'linearizable' };
    case 'no order':
      return { is: 'stuck', stuck: stuckKey(history, subject.operations, found.memo) };
    case 'limit':
      return { is: 'undecided', cap: found.limit, subject };
  }
}

function undecidedKey(
  { key, operations }: Subject,
  cap: keyof RegisterCaps,
  { timeMs, memoryMiB }: RegisterCaps,
): UndecidedKey {
  const used = cap === 'timeMs' ? `${formatMs(timeMs)} for all keys` : `${memoryMiB} MiB`;
  const reason = `Key ${key} is inconclusive: the search through the orders of its ${operations.length} operations reached the limit of ${used} (${cap}).`;
  return { key, cap, reason };
}
