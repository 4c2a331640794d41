import type { Finding, Measure } from '../core/measure.ts';
import type { Count, Question } from './accounts/account.ts';
import { answersOf } from './accounts/index.ts';

/** A measure that asks one question of every workload: a finding for each that can answer. */
export function counting(
  question: Question,
  about: Pick<Measure, 'name' | 'kind' | 'meaning'>,
): Measure {
  return {
    ...about,
    unit: 'count',
    of: (history) =>
      answersOf(question, history).map(({ workload: { name }, count }) => {
        const declared = history.header.notApplicable?.find(
          ({ workload, measure }) => workload === name && measure === about.name,
        );
        const notApplicable = declared?.because ?? count.notApplicable;
        return settled({ ...count, notApplicable }, { workload: name });
      }),
  };
}

/** Where something is missing, what was found is a lower bound, and nothing found is unknown. */
function settled(count: Count, subject: Finding['subject']): Finding {
  const { value, evidence, note, missing, notApplicable } = count;
  const base = { subject, evidence, note };
  if (missing === undefined) {
    // What was found all the same is never hidden.
    const why = value === 0 && notApplicable !== undefined ? { notApplicable } : {};
    return { ...base, status: 'known', value, resolution: 0, ...why };
  }
  if (value === 0) return { ...base, status: 'unknown', reason: missing };
  const both = note === '' ? missing : `${note}; ${missing}`;
  return { ...base, status: 'censored', atLeast: value, resolution: 0, note: both };
}
