import type { History } from '../../core/history/events.ts';
import type { WorkloadFacts } from '../../core/history/format/header.ts';
import { isRecord } from '../../core/text/json.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';
import { shortLine } from '../../core/text/short-line.ts';

/** Each kind of success of an HTTP load, such as `GET / answered 300`. Empty for other loads. */
export function httpAnswersOf(
  { events }: History,
  { name, vocabulary: dataModel }: WorkloadFacts,
): readonly string[] {
  if (dataModel !== 'requests') return [];
  const kinds = new Set<string>();
  for (const { outcome, value, answer } of events.operations(name)) {
    if (outcome !== 'ok' || !isRecord(answer)) continue;
    // An older history has only the path.
    const { request = value, status, text } = answer;
    const content = text === undefined ? '' : ` with ${JSON.stringify(text)}`;
    kinds.add(`${request ?? ''} answered ${status}${content}`.trim());
  }
  return [...kinds].toSorted().map((one) => shortLine(withoutSecrets(one).text));
}
