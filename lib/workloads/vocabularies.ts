/** The data models of workloads. Each has its own operations, which docs/measures.md lists. */
export const vocabularies = [
  'bank',
  'block',
  'cache',
  'list-append',
  'objects',
  'queue',
  'register',
  'requests',
  'set',
  'tcp',
] as const;

export type VocabularyName = (typeof vocabularies)[number];
