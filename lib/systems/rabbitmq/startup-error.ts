import type { Service } from '../../core/cluster/service.ts';
import { assertRunning, logName } from '../../core/cluster/service-startup.ts';
import { HarnessError } from '../../core/errors/errors.ts';

/**
 * Rejects if the node has exited, with its first logged error. Later errors are Erlang crash
 * reports.
 */
export async function assertNodeRuns(service: Service): Promise<void> {
  if ((await service.state()).running) return;
  const complaint = firstError(await service.lastLines());
  if (complaint === undefined) return assertRunning(service);
  throw new HarnessError(
    'SERVICE_ENDED',
    `${service.machine}/${service.name} ended: ${complaint}`,
    { hint: `See the end of ${logName(service)} in the folder of this run.` },
  );
}

/** The heading lines before the cause of a failed boot. */
const HEADING = /^(BOOT FAILED|=+)$/;

/** The text of the first error line that is not a heading. */
export function firstError(lines: readonly string[]): string | undefined {
  return lines
    .map((line) => line.match(/\[error\] <[\d.]+> (.*\S)/)?.[1])
    .find((text) => text !== undefined && !HEADING.test(text));
}
