import type { History } from '../../core/history/events.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { describeDown, downNodesIn } from '../../core/verdict/down-nodes.ts';

/** A whole control plane may be down. The page and results.json list every node. */
const SHOWN = 9;

/** Which nodes did not come back and since when, each with its last log lines, as plain text. */
export function downLines(history: History): readonly string[] {
  const nodes = downNodesIn(history);
  const shown = nodes.slice(0, SHOWN).flatMap((node) => [
    describeDown(node),
    // A node that responds goes on logging, so its last lines are about its clients.
    ...(node.state === 'no-primary' ? [] : node.lastLines).map(
      (line) => `  | ${shortLine(line).replaceAll(/\p{Cc}/gu, ' ')}`,
    ),
  ]);
  return nodes.length > SHOWN ? [...shown, `and ${nodes.length - SHOWN} more`] : shown;
}
