/** RBD image features in bit order: src/include/rbd/features.h. */
const FEATURES = [
  ...['layering', 'striping', 'exclusive-lock', 'object-map', 'fast-diff', 'deep-flatten'],
  ...['journaling', 'data-pool', 'operations', 'migrating', 'non-primary', 'dirty-cache'],
];

/** Converts feature names to Ceph's bit mask. Returns the text unchanged if a name is unknown. */
export function featuresAsNumber(value: string): string {
  const bits = value.split(',').map((name) => FEATURES.indexOf(name.trim()));
  return bits.includes(-1) ? value : `${bits.reduce((sum, bit) => sum + 2 ** bit, 0)}`;
}
