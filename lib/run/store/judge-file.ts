import { interruptibly } from '../../core/async/signals.ts';
import { measures } from '../../judge/measures/index.ts';
import { type Report, reportOf } from '../../judge/verdict/report.ts';
import { readHistoryFile } from '../recording/history-file.ts';

/**
 * Judges a stored history with the current measures. It needs no containers.
 *
 * @param path a run's `history.jsonl`
 * @param rest the end of the history, if the file could not take it
 * @throws UsageError if there is no history to read. A damaged one gives an inconclusive report.
 */
export async function judgeFile(path: string, rest?: string): Promise<Report> {
  const history = await readHistoryFile(path, rest);
  return interruptibly(() => reportOf(history, measures));
}
