import type { Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { memoizePerWorkload } from '../history/memoize.ts';
import type { Probe } from '../history/probes.ts';

/**
 * The checks that a measure can run on a workload, whatever its data model. Each measure runs one.
 */
export type CheckName =
  | 'lost'
  | 'phantoms'
  | 'divergence'
  | 'duplicates'
  | 'flicker'
  | 'staleReads'
  | 'outOfOrder'
  | 'corrupt'
  | 'failed'
  | 'misrouted'
  | 'missed'
  | 'vanished'
  | 'unheard';

/** The result of a check: a count and its evidence. */
export interface Count {
  readonly value: number;
  /** Positions in the history. */
  readonly evidence: readonly number[];
  readonly note: string;
  /**
   * Why the evidence is incomplete, so that the true count may be higher. Undefined if it is
   * complete.
   */
  readonly missing?: string | undefined;
  /** Why it could not have been more than 0. */
  readonly notApplicable?: string | undefined;
  /** Why it violates no obligation, whatever its value. */
  readonly harmless?: string;
  /** For `lost`: the lost acknowledged writes, from which the RPO is computed. */
  readonly gone?: Sequence<Probe>;
  /** For `lost`: how many of them some node still had when it was last read. */
  readonly surviving?: number;
  /** For `lost`: how many could have been lost. */
  readonly total?: number;
  /** For `lost`: what it counts, if not the acknowledged operations: `accepted orders`. */
  readonly noun?: string;
}

/** The checks of one data model. `answer` returns undefined if a check does not apply to it. */
export interface DataModelChecks {
  readonly dataModel: string;
  answer(question: CheckName, history: History, workload: WorkloadFacts): Count | undefined;
}

export interface ChecksDefinition<Records> {
  readonly dataModel: string;
  /**
   * Parses a workload's history. It is called once. A string result explains why parsing failed.
   */
  readonly open: (history: History, workload: WorkloadFacts) => Records | string;
  /** The checks that apply to this data model. */
  readonly answers: { readonly [Asked in CheckName]?: (records: Records) => Count };
}

/** Builds the checks of one data model, and caches their results. */
export function defineChecks<Records extends object>({
  dataModel,
  open,
  answers,
}: ChecksDefinition<Records>): DataModelChecks {
  const recordsOf = memoizePerWorkload(open);
  const countsOf = memoizePerWorkload(() => new Map<CheckName, Count>());
  return {
    dataModel,
    answer: (question, history, workload) => {
      const answer = answers[question];
      if (answer === undefined) return undefined;
      const counts = countsOf(history, workload);
      return counts.getOrInsertComputed(question, () =>
        countIn(recordsOf(history, workload), answer),
      );
    },
  };
}

function countIn<Records extends object>(
  records: Records | string,
  answer: (records: Records) => Count,
): Count {
  if (typeof records !== 'string') return answer(records);
  return { value: 0, evidence: [], note: '', missing: records };
}
