import { candidates } from './candidates.ts';
import { Configuration, type Mark } from './configuration.ts';
import type { KeyHistory } from './key-history.ts';
import { Memo } from './memo.ts';

/** The resource limits of a search. */
export interface Limits {
  /** ms on the clock of `now`. */
  readonly until: number;
  readonly now: () => number;
  /** The maximum size of its memo. */
  readonly bytes: number;
}

export type Search =
  | { readonly found: 'order' }
  | { readonly found: 'no order'; readonly memo: Memo }
  | { readonly found: 'limit'; readonly limit: 'timeMs' | 'memoryMiB' };

interface Branch {
  readonly mark: Mark;
  readonly untried: readonly number[];
  tried: number;
}

/** The number of configurations to visit between two checks of the clock. */
const CLOCK_CHECK_INTERVAL = 16;

/**
 * Searches for a legal order of one register's operations that respects real time: no operation
 * comes before one that returned before it was invoked. Wing & Gong, "Testing and verifying
 * concurrent objects" (1993), with the memo of Lowe, "Testing for linearizability" (2017).
 */
export function search(history: KeyHistory, { until, now, bytes }: Limits): Search {
  const configuration = new Configuration(history);
  const memo = new Memo();
  const branches: Branch[] = [];
  for (let visits = 0; ; visits += 1) {
    if (visits % CLOCK_CHECK_INTERVAL === 0 && now() >= until)
      return { found: 'limit', limit: 'timeMs' };
    if (memo.bytes > bytes) return { found: 'limit', limit: 'memoryMiB' };
    configuration.takeObservers();
    if (configuration.complete) return { found: 'order' };
    if (memo.add(configuration)) {
      branches.push({
        mark: configuration.mark(),
        untried: candidates(configuration),
        tried: 0,
      });
    }
    if (!takeNextStep(configuration, branches)) return { found: 'no order', memo };
  }
}

/** Takes the next untried step, starting with the latest branch. Returns false if there is none. */
function takeNextStep(configuration: Configuration, branches: Branch[]): boolean {
  for (let branch = branches.at(-1); branch !== undefined; branch = branches.at(-1)) {
    const index = branch.untried[branch.tried];
    if (index !== undefined) {
      configuration.backTo(branch.mark);
      branch.tried += 1;
      configuration.take(index);
      return true;
    }
    branches.pop();
  }
  return false;
}
