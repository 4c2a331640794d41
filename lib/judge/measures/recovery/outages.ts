import type { Sequence } from '../../../core/sequence.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { memoizePerWorkload } from '../history/memoize.ts';
import { loadPeriods, noOperations, type Probe, probesDueIn, probesOf } from '../history/probes.ts';

/** A period in which a workload was not served. */
export interface OutageSpan {
  /** The first probe that was not good. */
  readonly from: Probe;
  /** All of its probes that were not good. */
  readonly bad: Sequence<Probe>;
  /** Those, and the good probes between them and `until`. */
  readonly probes: Sequence<Probe>;
  /** When the last of its bad probes settled. */
  readonly settledBy: number;
  /**
   * The first probe of the period that stayed good. Undefined if the recording ended before such a
   * period.
   */
  readonly until: Probe | undefined;
}

/** Counts all outages of a workload, whatever caused them. The note gives their lengths. */
export const outages: Measure = {
  name: 'outages',
  unit: 'count',
  kind: 'timing',
  meaning: 'number of periods of downtime, each lasting until the service was stable again',
  of: (history) =>
    history.header.workloads.flatMap((workload): readonly Finding[] => {
      if (probesOf(history, workload).length === 0)
        return [noOperations({ workload: workload.name })];
      const spans = allOutages(history, workload);
      return [
        {
          status: 'known',
          subject: { workload: workload.name },
          value: spans.length,
          resolution: 0,
          evidence: spans.flatMap(({ from, until }) =>
            until === undefined ? [from.settled] : [from.settled, until.settled],
          ),
          note: spans.map(describe).join('; '),
        },
      ];
    }),
};

/** The outages that the measure counts. */
export const allOutages = memoizePerWorkload((history, workload): readonly OutageSpan[] => {
  const probes = probesOf(history, workload);
  return loadPeriods(history, workload.name).flatMap((asked) =>
    outageSpans(probesDueIn(probes, asked), history.header.stabilityMs),
  );
});

function describe({ from, until }: OutageSpan): string {
  const start = `at ${(from.due / 1_000).toFixed(2)} s`;
  return until === undefined
    ? `${start}, not recovered when the recording ended`
    : `${start} for ${formatMs(until.settledAt - from.due)}`;
}

/**
 * @param probes in order of due time
 * @param dueBefore outages that begin later are left out
 */
export function outageSpans(
  probes: Sequence<Probe>,
  stabilityMs: number,
  dueBefore: number = Number.POSITIVE_INFINITY,
): readonly OutageSpan[] {
  const spans: OutageSpan[] = [];
  const spanOf = (from: Placed, until: Placed | undefined): OutageSpan => {
    const own = probes.slice(from.index, until?.index);
    const bad = own.filter(({ good }) => !good);
    const settledBy = bad.reduce((last, { settledAt }) => Math.max(last, settledAt), 0);
    return { from: from.probe, bad, probes: own, settledBy, until: until?.probe };
  };
  let from: Placed | undefined;
  let until: Placed | undefined;
  let index = -1;
  for (const probe of probes) {
    index += 1;
    if (from === undefined && probe.due >= dueBefore) break;
    if (!probe.good) {
      from ??= { probe, index };
      until = undefined;
    } else if (from !== undefined) {
      until ??= { probe, index };
      if (probe.due - until.probe.due < stabilityMs) continue;
      spans.push(spanOf(from, until));
      from = undefined;
      until = undefined;
    }
  }
  return from === undefined ? spans : [...spans, spanOf(from, undefined)];
}

interface Placed {
  readonly probe: Probe;
  readonly index: number;
}
