import { appendFileSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { UsageError } from '../../../lib/core/errors/errors.ts';
import { packageFolder } from '../../../lib/core/package-folder.ts';
import { type History, loadEndOf } from '../../../lib/history/events.ts';
import type { Json } from '../../../lib/history/format/values.ts';
import { type HistoryEvent, storedLine } from '../../../lib/history/history.ts';
import { readHistoryFile } from '../../../lib/run/recording/history-file.ts';

const TARGETS = [
  { hours: 1, text: '15 s, 500 MB' },
  { hours: 10, text: '150 s, 1,500 MB' },
];

/** Prints what the process has used, when it exits. */
const USAGE = `data:text/javascript,process.on('exit',()=>console.error(JSON.stringify(process.resourceUsage())))`;

/** The CPU time and the peak memory of `blackstart report`, on the last run of `npm start` made longer. */
export async function longRunReports(note: (what: string) => void): Promise<string> {
  const run = readdirSync('reports').findLast((name) => name.endsWith('-control-plane-power'));
  if (run === undefined)
    throw new UsageError('reports: expected a run of control-plane-power, found none', {
      hint: 'npm start',
    });
  const history = await readHistoryFile(join('reports', run, 'history.jsonl'));
  const lines: string[] = [];
  for (const { hours, text } of TARGETS) {
    note(`a report on ${hours} h`);
    const folder = mkdtempSync(join(tmpdir(), 'blackstart-bench-'));
    try {
      const path = join(folder, 'history.jsonl');
      writeFileSync(path, `${storedLine(history.header)}\n`);
      for (const events of lengthened(history, hours * 3_600_000))
        appendFileSync(path, events.map((event) => `${storedLine(event)}\n`).join(''));
      const command = [
        '--import',
        USAGE,
        join(packageFolder, 'bin', 'blackstart.js'),
        'report',
        folder,
      ];
      const { stdout, stderr } = await execa(process.execPath, command, { reject: false });
      const used: NodeJS.ResourceUsage = JSON.parse(stderr.split('\n').at(-1) ?? '');
      const seconds = (used.userCPUTime + used.systemCPUTime) / 1e6;
      lines.push(
        `${hours} h, a history of ${mb(statSync(path).size)}: ${seconds.toFixed(1)} s of CPU, ${mb(used.maxRSS * 1_024)} (target: ${text})`,
        `  a page of ${mb(statSync(join(folder, 'report.html')).size)}:${stdout.split(':').slice(1).join(':')}`,
      );
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
  return lines.join('\n');
}

const mb = (bytes: number): string =>
  `${Number((bytes / 1e6).toPrecision(3)).toLocaleString('en')} MB`;

/** A multiple of the interval of each workload. */
const PERIOD_MS = 4_000;

/** More than the operations of the real run. */
const FIRST_NEW_ID = 1_000_000;

/**
 * Repeats the last seconds of the load. The copies get new ids, elements and cache entries, and the
 * numbers in their polls go on counting. Reads of a set are left out.
 */
function* lengthened(history: History, byMs: number): Generator<readonly HistoryEvent[]> {
  const { events, header } = history;
  const endAt = loadEndOf(history);
  const all = [...events];
  const final = all.findIndex((one) => one.type === 'phase' && one.phase === 'final');
  const isEarly = (event: HistoryEvent, position: number): boolean =>
    position < final || 'id' in event;
  yield all.filter(isEarly);
  const isLast = (t: number): boolean => t >= endAt - PERIOD_MS && t < endAt;
  const polls = all.filter(
    ({ type, t }) => ['observation', 'redundancy', 'harness'].includes(type) && isLast(t),
  );
  const loads = header.workloads.map((workload) => ({
    workload: workload.name,
    last: [...events.operations(workload.name).filter(({ due, f }) => isLast(due) && f !== 'read')],
    state: { nextId: FIRST_NEW_ID, stored: [] as number[], versions: new Map<Json, number>() },
  }));
  for (let shiftMs = PERIOD_MS; shiftMs <= byMs; shiftMs += PERIOD_MS) {
    const later = (t: number): number => Math.round((t + shiftMs) * 1_000) / 1_000;
    const operations = loads.flatMap(({ workload, last, state }) =>
      last.flatMap((one): HistoryEvent[] => {
        const { clientIndex, f, machine } = one;
        const id = state.nextId++;
        const { value = one.value, answer = one.answer } = repeated(one, id, state);
        return [
          {
            t: later(one.invokedAt),
            type: 'invoke',
            workload,
            id,
            clientIndex,
            due: later(one.due),
            f,
            value,
          },
          { t: later(one.settledAt), type: 'ok', workload, id, machine, value: answer },
        ];
      }),
    );
    const copies = polls.map((one) => ({ ...counting(one, shiftMs), t: later(one.t) }));
    yield [...operations, ...copies].sort((one, other) => one.t - other.t);
  }
  for (const event of all.filter((one, position) => !isEarly(one, position))) {
    const t = event.t + byMs;
    if (event.type === 'end')
      yield [{ ...event, t, watchedUntil: (event.watchedUntil ?? 0) + byMs }];
    else if (event.type !== 'final-read') yield [{ ...event, t }];
    else {
      const { stored = [] } =
        loads.find(({ workload }) => workload === event.workload)?.state ?? {};
      const isQueue = header.workloads.some(
        (one) => one.name === event.workload && one.vocabulary === 'queue',
      );
      const isHolder = !isQueue || event.machine === header.topology.machines[0];
      yield [{ ...event, t, elements: event.elements?.concat(isHolder ? stored : []) }];
    }
  }
}

/** The argument and the result of an operation on a correct store, if they depend on its id. */
function repeated(
  { f, value }: { readonly f: string; readonly value: Json },
  id: number,
  { stored, versions }: { readonly stored: number[]; readonly versions: Map<Json, number> },
): { readonly value?: Json; readonly answer?: Json } {
  if (f === 'add' || f === 'send') {
    stored.push(id);
    return { value: id };
  }
  // The latest messages may still be on their way.
  if (f === 'receive')
    return {
      answer: stored
        .splice(0, stored.length - 5)
        .map((one) => ({ value: one, redelivered: false })),
    };
  if (!Array.isArray(value)) return {};
  const [key = null] = value;
  const found = versions.get(key) ?? null;
  if (f === 'update' || found === null) versions.set(key, id);
  return { value: [key, id], ...(f === 'fetch' && { answer: { found, stored: found === null } }) };
}

function counting(event: HistoryEvent, shiftMs: number): HistoryEvent {
  if (event.type !== 'observation') return event;
  const counters = Object.entries(event.state).map(([name, fact]) => [
    name,
    typeof fact === 'number' && fact > 5 ? Math.round(fact + shiftMs + event.t) : fact,
  ]);
  return { ...event, state: Object.fromEntries(counters) };
}
