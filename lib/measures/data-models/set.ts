import { z } from 'zod';
import { checkSet } from '../../checkers/set/check.ts';
import type { History } from '../../core/history/events.ts';
import type { WorkloadFacts } from '../../core/history/history.ts';
import { type FinalRead, finalReads, isNumber, placeOf } from '../history/final-reads.ts';
import { parseOperations } from '../history/parse-operations.ts';
import type { Probe } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';
import { differing, whyNeverDiffering } from './differing.ts';
import { lossAmong, whyNeverLost } from './loss.ts';
import { duplicatesOf, flickerOf, type SetRecords, staleReadsOf } from './set-reads.ts';

/** The data model `set`: `add` adds a number, and `read` returns all numbers. */
export const setSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('add'), value: z.number() }),
  z.object({ f: z.literal('read'), value: z.null() }),
]);

const elementsSchema = z.array(z.number());

interface Records extends SetRecords {
  readonly adds: readonly Added[];
  readonly finals: readonly FinalRead<number>[];
}

type Added = Probe & { readonly value: number };

/** The checks for a set. Each node must have all elements. */
export const set = defineChecks<Records>({
  vocabulary: 'set',
  open,
  answers: {
    lost: ({ adds, finals, missing }) => ({
      ...lossAmong(adds.filter(isAcknowledged), finals.map(placeIn)),
      missing,
      notApplicable: whyNeverLost(adds),
    }),
    phantoms: phantomsOf,
    divergence: divergenceOf,
    duplicates: duplicatesOf,
    flicker: flickerOf,
    staleReads: staleReadsOf,
  },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const spoken = parseOperations(history, workload, setSchema);
  if (typeof spoken === 'string') return spoken;
  const { reads: finals, missing } = finalReads(history, workload, isNumber);
  const adds = spoken.flatMap(({ probe, operation }) =>
    operation.f === 'add' ? [{ ...probe, value: operation.value }] : [],
  );
  const answered = spoken.filter(({ probe: { f, outcome } }) => f === 'read' && outcome === 'ok');
  const reads = answered.flatMap(({ probe }) => {
    const elements = elementsSchema.safeParse(probe.answer);
    return elements.success ? [{ ...probe, elements: elements.data }] : [];
  });
  return {
    adds,
    finals,
    missing,
    reads: reads.length,
    strange: answered.length - reads.length,
    result: checkSet({ adds, reads, finalReads: finals }),
    positions: new Map(spoken.map(({ probe: { id, settled } }) => [id, settled])),
  };
}

const isAcknowledged = ({ outcome }: Probe): boolean => outcome === 'ok';

function placeIn(read: FinalRead<number>) {
  const held = new Set<unknown>(read.elements);
  return {
    name: placeOf(read),
    evidence: [read.evidence],
    lacks: ({ value }: Probe) => !held.has(value),
  };
}

function phantomsOf({ adds, finals, missing }: Records): Count {
  const possible = new Set(
    adds.filter(({ outcome }) => outcome !== 'fail').map(({ value }) => value),
  );
  const indeterminate = new Set(
    adds
      .filter(({ outcome }) => outcome === 'info' || outcome === 'open')
      .map(({ value }) => value),
  );
  const present = new Set(finals.flatMap(({ elements }) => elements));
  const found = [...present].filter((element) => !possible.has(element));
  const recovered = [...present].filter((element) => indeterminate.has(element));
  return {
    value: found.length,
    evidence: finals
      .filter(({ elements }) => elements.some((element) => !possible.has(element)))
      .map(({ evidence }) => evidence),
    note:
      found.length > 0
        ? `for example ${found.slice(0, 5).join(', ')}`
        : `${recovered.length} of ${indeterminate.size} writes with an unknown outcome were applied`,
    missing,
  };
}

function divergenceOf({ finals, missing }: Records): Count {
  const found = differing(finals, (element) => element);
  return {
    value: found.length,
    evidence: found.length > 0 ? finals.map(({ evidence }) => evidence) : [],
    note: found.length > 0 ? `for example ${found.slice(0, 5).join(', ')}` : '',
    missing,
    notApplicable: whyNeverDiffering(finals),
  };
}
