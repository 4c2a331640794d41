import { z } from 'zod';
import type { Json } from '../../core/history/format/values.ts';

/** Each object or block, with its version and the versions of its receipts. */
export const listingSchema = z.array(z.tuple([z.int(), z.int(), z.array(z.int())]));

export type Listing = z.infer<typeof listingSchema>;

/**
 * The acknowledged writes. Each has left a receipt beside its data, which no later write replaces. A missing receipt
 * therefore shows a loss that an overwrite would hide.
 */
export class Receipts {
  readonly #acknowledged = new Map<number, number[]>();
  /** By name: the deletions that may still take effect, and remove receipts. */
  readonly #deleting = new Map<number, number>();

  async write(name: number, version: number, send: () => Promise<unknown>): Promise<void> {
    const versions = this.#acknowledged.get(name) ?? [];
    if (!this.#deleting.get(name)) this.#acknowledged.set(name, versions);
    await send();
    versions.push(version);
  }

  async delete(name: number, send: () => Promise<unknown>): Promise<void> {
    const count = (by: number) => this.#deleting.set(name, (this.#deleting.get(name) ?? 0) + by);
    this.#acknowledged.delete(name);
    count(1);
    await send();
    count(-1);
  }

  /** The elements of a final read. One gets a third part if earlier versions of it were lost. */
  elementsOf(listing: Listing): readonly Json[][] {
    return listing.map(([name, version, receipts]) => {
      const kept = new Set(receipts);
      const lost = this.#acknowledged.get(name)?.filter((one) => one < version && !kept.has(one));
      return lost?.length ? [name, version, lost] : [name, version];
    });
  }
}
