import type { FileKind } from '../core/file-kind.ts';
import { products } from '../systems/index.ts';

/** A kind of configuration file, and whose it is. */
export interface KnownFile extends FileKind {
  readonly system: string;
}

const kindsAmong = new WeakMap<typeof products, readonly KnownFile[]>();

/** Every kind of file that a gate knows: the same objects, until a product is defined. */
export function fileKinds(): readonly KnownFile[] {
  const kinds =
    kindsAmong.get(products) ??
    products.flatMap(({ name, files = [] }) => files.map((kind) => ({ ...kind, system: name })));
  kindsAmong.set(products, kinds);
  return kinds;
}

/** The systems whose files a gate knows. */
export const knownSystems = (): readonly string[] => [
  ...new Set(fileKinds().map(({ system }) => system)),
];
