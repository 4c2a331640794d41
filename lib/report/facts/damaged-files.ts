import { shortLine } from '../../core/text/short-line.ts';
import type { History } from '../../history/events.ts';
import {
  type DownNode,
  downNodesIn,
  howDown,
  nameOf,
  rejectedNodesIn,
  skipsRestart,
} from '../../judge/verdict/down-nodes.ts';
import { unhealthyPartsIn } from '../../judge/verdict/unhealthy.ts';
import { ERROR_LINE, errorLineIn } from '../../model/cluster/service-startup.ts';

/** Says of each node with a damaged file whether it was rejected, or is back. */
export function damageNotes(history: History): readonly string[] {
  const { events, header } = history;
  if (!events.of('phase').some(({ phase }) => phase === 'final')) return [];
  const damaged = events
    .of('injected')
    .flatMap(({ proofs }) => proofs.flatMap((one) => one.damaged ?? []));
  const byMachine = Map.groupBy(damaged, ({ services }) => services[0]?.split('/')[0]);
  const notes = [...byMachine].flatMap(([machine, own]) => {
    const after = `after the damage to ${[...new Set(own.map(({ file }) => file))].join(', ')}`;
    const rejected = rejectedNodesIn(history).filter((one) => one.machine === machine);
    if (rejected.length === 0)
      return downNodesIn(history).some((one) => one.machine === machine) ||
        unhealthyPartsIn(history).length > 0
        ? []
        : `${machine} is back in service ${after}`;
    return rejected.map((node) => {
      const line = errorOf(node, history);
      const how = node.state === 'no-primary' && !node.outside ? 'it had no role' : howDown(node);
      return `${nameOf(node)} was rejected ${after}, which is allowed: ${how}${line ? ` (${shortLine(line)})` : ''}`;
    });
  });
  return header.finalRestart !== false && skipsRestart(history)
    ? [...notes, 'the final restart was left out, because it needs every node']
    : notes;
}

/** A node's last lines may be only the end of a stack trace. */
function errorOf(
  { machine, service, sinceMs, lastLines }: DownNode,
  { events }: History,
): string | undefined {
  if (lastLines.some((line) => ERROR_LINE.test(line))) return errorLineIn(lastLines);
  const isOwn = (one: { machine: string; service: string; t: number }): boolean =>
    one.machine === machine && one.service === service && one.t >= sinceMs;
  const logged = events.of('log').findLast((one) => isOwn(one) && ERROR_LINE.test(one.line));
  return logged?.line ?? lastLines.at(-1);
}
