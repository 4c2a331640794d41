import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../history/history.ts';
import { literalHistory } from '../../judge/measures/testing/literal-history.ts';
import { PROVEN } from '../../judge/measures/testing/scripted-cluster.ts';
import { damageNotes } from './damaged-files.ts';

const damaged = { file: '/data/wal', services: ['a/db'] };
const notesOf = (...events: HistoryEvent[]) =>
  damageNotes(
    literalHistory([
      { t: 1, type: 'injected', index: 0, uncertaintyMs: 1, proofs: [{ ...PROVEN, damaged }] },
      ...events,
    ]),
  );

test('a node is not called back in service while its system is unhealthy', () => {
  const unhealthy = [{ name: 'db/redundancy', problem: 'its SQL thread has stopped' }];
  expect(notesOf({ t: 9, type: 'phase', phase: 'final' })).toEqual([
    'a is back in service after the damage to /data/wal',
  ]);
  expect(notesOf({ t: 9, type: 'phase', phase: 'final', unhealthy })).toEqual([]);
});

test('a rejection quotes the error above a stack trace', () => {
  const node = { machine: 'a', service: 'db' };
  const down = { ...node, state: 'exited', exitCode: 2, rejectedBy: 'db', sinceMs: 2 } as const;
  const [note] = notesOf(
    { t: 3, type: 'log', ...node, line: 'panic: out of range' },
    { t: 9, type: 'phase', phase: 'final', down: [{ ...down, lastLines: ['node.go:244 +0x239'] }] },
  );
  expect(note).toContain('code 2 (panic: out of range)');
});
