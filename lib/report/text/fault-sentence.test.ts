import { expect, test } from 'vitest';
import { proofsOfCut } from '../../faults/network/connectivity.ts';
import { cutOf, partition, partitionSettings } from '../../faults/network/partition.ts';
import type { EventOf, HistoryEvent } from '../../history/history.ts';
import { directionKey } from '../../history/links.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { faultsOf } from '../facts/faults.ts';
import { powerRows } from '../html/timeline/power-rows.ts';
import { renderFaults } from '../live/render.ts';
import { trackFaults } from '../live/track-faults.ts';
import { literalReport } from '../testing/literal-report.ts';
import { evidenceLines } from './evidence.ts';
import { faultsSentence } from './fault-sentence.ts';
import { runbookLines } from './steps.ts';

const ALL = ['a', 'b', 'c', 'd', 'e'];

type Entry = Pick<EventOf<'injection'>, 'fault' | 'settings' | 'machines' | 'services'> &
  Partial<Pick<EventOf<'injected'>, 'proofs'>>;

/** The faults begin 2 s apart, and last 1 s. */
const historyWith = (...entries: readonly Entry[]): Report['history'] =>
  literalReport({
    header: {
      topology: { name: 'toy', settings: {}, machines: ALL },
      schedule: entries.map(({ fault, settings }) => ({
        fault,
        settings,
        jitterMs: 0,
        lastsMs: 1_000,
        target: 'some',
      })),
    },
    events: entries.flatMap(({ proofs = [], ...entry }, index): HistoryEvent[] => [
      { t: 2_000 * index, type: 'injection', index, target: 'some', ...entry },
      { t: 2_000 * index, type: 'injected', index, uncertaintyMs: 1, proofs },
      { t: 2_000 * index + 1_000, type: 'healed', index, proofs: [] },
    ]),
  }).history;

function cut(options: Partial<Parameters<typeof partition>[0]>, machines = ALL): Entry {
  const { settings } = partition({ ...options, lasts: 1_000 });
  const rest = ALL.filter((name) => !machines.includes(name));
  const directions = cutOf(partitionSettings.parse(settings), machines, rest);
  return {
    fault: 'partition',
    settings,
    machines,
    proofs: [...proofsOfCut(directions, new Set(directions.map(directionKey)), new Set())],
  };
}

const stop: Entry = { fault: 'stop', settings: {}, machines: ['a'], services: ['a/haproxy'] };
const oneLink = cut({ shape: 'custom', cuts: 'b > c' });

test.each<[string, Entry]>([
  ['a/haproxy was stopped', stop],
  ['a was cut off', cut({}, ['a'])],
  ['Traffic between (a, b) and (c, d, e) was cut', cut({ shape: 'halves' })],
  ['Traffic between (b, c) and (d, e) was cut', cut({ shape: 'bridge' })],
  ['Traffic from (b, c, d, e) to a was cut', cut({ direction: 'in' }, ['a'])],
  ['Traffic between a and (b, c, d, e, clients) was cut', cut({ clients: 'with-others' }, ['a'])],
  [
    'Traffic between e and (a, b), from c to a was cut',
    cut({ shape: 'custom', cuts: 'a <> e; b <> e; c > a' }),
  ],
  [
    'Traffic from a to (b, c) was degraded',
    { fault: 'degrade', settings: { toward: 'b c' }, machines: ['a'] },
  ],
])('the summary names what was done: %s', (sentence, entry) => {
  expect(faultsSentence(faultsOf(historyWith(entry)))).toBe(`${sentence} for 1.00 s`);
});

const damage = (proof: object): Entry => ({
  fault: 'file-damage',
  settings: { damage: 'cut-off-end' },
  machines: ['a'],
  proofs: [{ statement: '', observedFrom: '', observed: '', holds: true, ...proof }],
});

test.each([
  [
    damage({ damaged: { file: '/data/log', services: [] } }),
    'a was rebooted with a damaged file (cut-off-end: /data/log) in 1.00 s',
  ],
  [damage({ holds: false }), 'a was rebooted in 1.00 s, but the fault is not proven'],
])('the summary says only what the proofs show: %#', (entry, sentence) => {
  expect(faultsSentence(faultsOf(historyWith(entry)))).toBe(sentence);
});

test('a few faults are named in the summary, and more are listed below it', () => {
  const few = historyWith(stop, oneLink);
  expect(faultsSentence(faultsOf(few))).toBe(
    'Fault 1: a/haproxy was stopped for 1.00 s. Fault 2, 2.00 s after fault 1 began: Traffic from b to c was cut for 1.00 s',
  );
  expect(runbookLines(few)).toEqual([]);
  expect(runbookLines(historyWith(stop, stop, stop, oneLink)).slice(-2)).toEqual([
    '  3    4.0 to   5.0 s  stop a/haproxy',
    '  4    6.0 to   7.0 s  partition from b to c',
  ]);
});

test('the evidence, the timeline and the live view name the service and the link', () => {
  const history = historyWith(stop, oneLink);
  const both = /stop on a\/haproxy.*partition from b to c/;
  expect(evidenceLines(history, [1, 4]).join()).toMatch(both);
  expect(powerRows(history).map(({ spans }) => spans[0]?.label)).toEqual([
    'stop haproxy',
    'partition from b to c',
    'partition from b to c',
    undefined,
    undefined,
  ]);
  const track = trackFaults(history.header.schedule);
  for (const event of [...history.events.of('injection'), ...history.events.of('injected')])
    track.record(event);
  expect(JSON.stringify(renderFaults(track.at(2_500)))).toMatch(both);
});
