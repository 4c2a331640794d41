import type { Counted } from '../examples.ts';
import { combine, firstBits } from './bits.ts';
import { countedBits, elementAt } from './counted-bits.ts';
import type { Elements } from './elements.ts';
import type { Finals } from './final-reads.ts';
import type { ElementReference } from './types.ts';

/** Elements with an unknown outcome that a final read contains. */
export function recoveredIn({ anywhere }: Finals, elements: Elements): Counted<ElementReference> {
  const recovered = combine(anywhere, indeterminateElements(elements), (held, open) => held & open);
  return countedBits(recovered, (index) => elementAt(elements, index));
}

/** The elements that were not acknowledged and did not definitely fail. */
export function indeterminateElements({ acknowledged, possible, size }: Elements) {
  return combine(
    firstBits(possible, size),
    firstBits(acknowledged, size),
    (may, did) => may & ~did,
  );
}
