import { expect, test } from 'vitest';
import { differenceLine, summarized } from './difference.ts';

const added = (file: string) =>
  ({ file, change: 'added', status: 'not judged', reason: 'no run reads it' }) as const;

test('many files that differ in the same way get one line, and the others keep theirs', () => {
  const many = Array.from({ length: 1200 }, (_, index) => added(`../collections/a/${index}.py`));
  const removed = { ...added('site.yml'), change: 'removed' };
  expect(summarized([...many, removed, added('nova.conf')]).map(differenceLine)).toEqual([
    'not judged: 1,201 files (../collections/, nova.conf): added (no run reads it).',
    'not judged: site.yml: removed (no run reads it).',
  ]);
  expect(summarized(many.slice(0, 50))).toHaveLength(50);
});
