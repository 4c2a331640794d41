import { divergenceIn } from './divergence.ts';
import { duplicatesIn } from './duplicates.ts';
import { elementsOf } from './elements.ts';
import { scanFinals } from './final-reads.ts';
import { lossIn } from './loss.ts';
import { outcomesOf } from './outcomes.ts';
import { phantomsIn } from './phantoms.ts';
import { inOrder, referrer } from './read-order.ts';
import { recoveredIn } from './recovered.ts';
import { presentAtEnd, scanReads } from './scan-reads.ts';
import { Scanner } from './scanner.ts';
import type { SetHistory, SetResult } from './types.ts';
import { vanishedIn } from './vanished.ts';

/**
 * Checks a grow-only set: adds of single elements, reads of the whole set, and final reads of every
 * node. An add with an unknown outcome may or may not be present; only what reads saw counts. Reads
 * and adds at the same instant are concurrent.
 *
 * Based on jepsen.checker/set-full, with three differences. Jepsen's search for duplicates cannot
 * find any (it tests for multiplicities below 1), it does not report flicker, and it uses only the
 * last read.
 */
export function checkSet({ adds, reads, finalReads }: SetHistory): SetResult {
  const elements = elementsOf(adds);
  const ordered = inOrder(reads);
  const scanner = new Scanner(elements);
  const finals = scanFinals(finalReads, ordered.length, elements, scanner);
  const last = presentAtEnd({ elements, reads: ordered, finals, scanner });
  const during = scanReads({ elements, reads: ordered, finals, scanner, last });
  const scanned = { elements, finals, seen: during.seen, referTo: referrer(ordered, finals) };
  return {
    attempted: elements.size,
    acknowledged: elements.acknowledged,
    indeterminate: elements.possible - elements.acknowledged,
    outcomes: outcomesOf(elements, last, during),
    lost: lossIn(finals, elements),
    vanished: vanishedIn(scanned),
    phantoms: phantomsIn(scanned, scanner.strangers()),
    recovered: recoveredIn(finals, elements),
    duplicates: duplicatesIn(scanner, scanned.referTo),
    flicker: during.flicker,
    staleReads: during.staleReads,
    divergence: divergenceIn(finals.reads, elements),
  };
}
