import { historyOf } from '../../../lib/core/history/event-log.ts';
import type { HistoryEvent } from '../../../lib/core/history/history.ts';
import { type Report, reportOf } from '../../../lib/core/verdict/report.ts';
import { measures } from '../../../lib/judge/measures/index.ts';
import { runInMemory } from '../../../lib/platforms/simulated/run-in-memory.ts';
import { htmlReport } from '../../../lib/report/html/index.ts';
import type { ReportPages } from '../browser/report-pages.ts';
import { elapsed, type Timing, timed } from '../timing.ts';

export interface ReportSpeed {
  readonly megabytes: number;
  /** The time to open a window, draw the timeline and close the window. */
  readonly opened: Timing;
}

/** The size and load time of the report page for a run with this many operations. */
export async function reportSpeed(
  pages: ReportPages,
  { operations, minutes }: { readonly operations: number; readonly minutes: number },
): Promise<ReportSpeed> {
  const html = htmlReport(await busyReport(operations, minutes * 60_000));
  const opened = await timed(5, () =>
    elapsed(async () => {
      const page = await pages.open(html);
      await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))');
      const charts = await page.locator('.chart canvas').count();
      if (charts === 0) throw new Error('expected the page to draw its charts, found none');
      await page.context().close();
    }),
  );
  if (pages.complaints.length > 0) throw new Error(pages.complaints.join('\n'));
  return { megabytes: html.length / 1e6, opened };
}

/** A run on the toy cluster, with its load replaced by this many operations. */
async function busyReport(operations: number, lengthMs: number): Promise<Report> {
  const { header, events } = (await runInMemory()).history;
  const others = [...events].filter((event) => !('workload' in event) && event.type !== 'end');
  const all = [...others, ...load(operations, lengthMs)];
  const end = { t: lengthMs + 1_000, type: 'end', outcome: 'complete' } as const;
  const history = historyOf(header, [...all, end]);
  return reportOf(
    history,
    measures.filter(({ name }) => name === 'rto.all'),
    [],
  );
}

/** Every 50th operation fails or is slow. No two of these are identical. */
function* load(operations: number, lengthMs: number): Generator<HistoryEvent> {
  const workload = 'set';
  for (let id = 0; id < operations; id += 1) {
    const due = (id / operations) * lengthMs;
    const latency = id % 50 === 0 ? 100 + (id % 799) : 1 + (id % 17) / 4;
    yield { t: due, type: 'invoke', workload, id, lane: id % 6, due, f: 'add', value: id };
    const t = due + latency;
    if (id % 150 !== 0) yield { t, type: 'ok', workload, id, machine: `toy-${(id % 3) + 1}` };
    else yield { t, type: 'fail', workload, id, error: { code: 'GONE', message: `no ${id}` } };
  }
}
