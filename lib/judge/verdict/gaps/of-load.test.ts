import { expect, test } from 'vitest';
import type { Header } from '../../../history/format/header.ts';
import type { EventOf, HistoryEvent } from '../../../history/history.ts';
import { literalHistory, probeEvents } from '../../measures/testing/literal-history.ts';
import { faultEvents, hostAt } from '../../measures/testing/scripted-cluster.ts';
import { gapsOf as gapsOfRun } from './of-run.ts';

const END: EventOf<'end'> = { t: 30_000, type: 'end', outcome: 'complete', watchedUntil: 20_000 };

/** The faults begin at 1 s, and the load ends at 10 s. */
function gapsOf(events: readonly HistoryEvent[], header: Partial<Header> = {}): string {
  const all: readonly HistoryEvent[] = [
    { t: 0, type: 'phase', phase: 'steady' },
    { t: 1_000, type: 'steadiness', steady: true, detail: '' },
    { t: 1_000, type: 'phase', phase: 'chaos' },
    ...faultEvents(),
    { t: 10_000, type: 'phase', phase: 'final' },
    ...events,
    ...(events.some(({ type }) => type === 'end') ? [] : [END]),
  ];
  return gapsOfRun(literalHistory(all, { finalRestart: false, ...header }))
    .map(
      ({ code, mayCause, scope, because, next }) =>
        `${code} ${mayCause > 0 ? scope?.measures : 'nothing'}: ${because}. ${next}`,
    )
    .join();
}

const NONE = /^$/;

const lag = (
  skipped: number,
  { t = 5_000, workload = 'set', responseMs = 900 } = {},
): HistoryEvent => ({
  t,
  type: 'load',
  workload,
  stage: 'lags',
  lag: { intervalMs: 100, sent: 10 - skipped, skipped, responseMs },
});
const busyAt = (t: number) => hostAt(t, { computedMs: 500, waitedMs: 400 });
const failedWith = (code: string): readonly HistoryEvent[] => [
  ...probeEvents([{ due: 3_000 }]),
  { t: 3_001, type: 'fail', workload: 'set', id: 0, error: { code, message: '' } },
];

test.for<[string, readonly HistoryEvent[], RegExp]>([
  ['half a second is skipped', [lag(5)], NONE],
  [
    'more is skipped in all',
    [lag(1), lag(5)],
    /^rate-not-kept queueing: .*5 of 10 .*400 ms.*clients: 8/,
  ],
  ['a whole second is skipped', [lag(10, { responseMs: 2_500 })], /only 0.8 of 10 .*2.50 s/],
  ['fast clients send nothing', [lag(10, { responseMs: 5 })], /only 0 of 10 /],
  ['the warm-up lags', [lag(9, { t: 1_000 })], NONE],
  ['another workload lags', [lag(9, { workload: 'other' })], NONE],
  ['no response was slow', [lag(9, { responseMs: 0 })], /^rate-not-kept stalled: .*no CPU time/],
  [
    'the harness is busy',
    [lag(9), busyAt(5_000), ...failedWith('NOT_SENT')],
    /^rate-not-kept stalled/,
  ],
  [
    'it was busy earlier',
    [lag(9), busyAt(4_000), hostAt(5_000)],
    /^rate-not-kept queueing: .*2 clients/,
  ],
  [
    'the server fails too',
    [lag(9), busyAt(5_000), ...failedWith('EPIPE')],
    /^rate-not-kept queueing.*no CPU/,
  ],
  [
    'the hypervisor takes the CPUs',
    [lag(9), hostAt(5_000, { cpuStealPercent: 50 })],
    /^rate-not-kept queueing: .*, while .*CPU steal was 50 %.*\. undefined$/,
  ],
  [
    'it took them at another time',
    [lag(9), hostAt(3_000, { cpuStealPercent: 50 })],
    /^rate-not-kept queueing: .*2 clients/,
  ],
  ['the host has no file left', failedWith('EMFILE'), /^own-limit stalled: .*ulimit/],
])('the gap in the load if %s', ([, events, words]) => {
  expect(gapsOf(events)).toMatch(words);
});

const exit = (exitedMs: number, exitCode = 1): HistoryEvent => ({
  ...END,
  restarts: [{ machine: 'a', service: 'db', exitCode, exitedMs, startedMs: exitedMs + 100 }],
});

/** One poll every 500 ms: `+` is full, `-` is not, and `?` is provisional. */
const polls = (states: string, from = 9_500, system = 'toy'): readonly HistoryEvent[] =>
  [...states].map((state, index) => ({
    t: from + 500 * index,
    type: 'redundancy',
    system,
    full: state !== '-',
    detail: '',
    ...(state === '?' && { provisional: true }),
  }));

test.for<[string, readonly HistoryEvent[], RegExp, Partial<Header>?]>([
  [
    'an operation fails',
    probeEvents([{ due: 9_500, after: 5, type: 'fail' }]),
    /^late-outage nothing: .*set/,
  ],
  ['it is late', probeEvents([{ due: 9_000, after: 501 }]), /^late-outage .* set /],
  ['it is just in time', probeEvents([{ due: 9_000, after: 500 }]), NONE],
  ['it was late before the recovery', probeEvents([{ due: 8_000, after: 1_000 }]), NONE],
  ['a service exits with the load', [exit(9_900)], /^late-outage .*a\/db/],
  ['it exits at the end of the watch', [exit(20_000)], /^late-outage .*a\/db/],
  ['it exits earlier', [exit(9_899)], NONE],
  ['it exits later', [exit(20_001)], NONE],
  ['it may do so', [exit(15_000)], NONE, { mayStayUnhealthy: ['a/db'] }],
  ['a job ends', [exit(15_000, 0)], NONE],
  ['redundancy is lost', [...polls('---+'), ...polls('++++', 9_500, 'mq')], /^late-outage .* toy /],
  ['two polls lack it', polls('--+'), NONE],
  ['it stays provisional', polls('+???'), /^late-outage .* toy /],
  ['it is confirmed', polls('+???+'), NONE],
  ['it was lost before', polls('---+', 9_000), NONE],
  ['a built-in system loses it', polls('---'), NONE, { finalRestart: undefined }],
])('the outage at the end of a run if %s', ([, events, words, header]) => {
  expect(gapsOf(events, header)).toMatch(words);
});
