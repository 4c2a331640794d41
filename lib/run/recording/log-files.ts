import { join } from 'node:path';
import type { HarnessError } from '../../core/errors/errors.ts';
import { writeErrorOf } from '../../core/errors/write-errors.ts';
import type { Recorder } from '../../history/history.ts';
import { logName } from '../../model/cluster/service-startup.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { openReportFile } from '../store/report-file.ts';
import type { AppendedFile } from './appended-file.ts';
import { withBufferedWrites } from './appended-file.ts';

/**
 * A recorder that also writes each service's log to a plain file next to the history.
 *
 * @param onFailure gets each failure to create or to write such a file
 */
export function withLogFiles(
  recorder: Recorder,
  folder: string,
  { machines }: Topology,
  onFailure: (error: HarnessError) => void,
): Recorder & AsyncDisposable {
  const kept = new AsyncDisposableStack();
  const files = new Map<string, AppendedFile | undefined>();
  const fileOf = (name: string): AppendedFile | undefined => {
    if (files.has(name)) return files.get(name);
    files.set(name, undefined);
    const error = writeErrorOf(() => {
      const file = openReportFile(join(folder, name), { flags: 'a', onFailure });
      files.set(name, kept.use(withBufferedWrites(file)));
    });
    if (error !== undefined) onFailure(error);
    return files.get(name);
  };
  // Messages name these files, so a service that logs nothing has one too.
  for (const { name: machine, services } of machines)
    for (const { name } of services) fileOf(logName({ machine, name }));
  return {
    record: (event) => {
      recorder.record(event);
      // A last line may still arrive when the run is over and its containers are gone.
      if (event.type !== 'log' || kept.disposed) return;
      fileOf(logName({ machine: event.machine, name: event.service }))?.append(
        `${(event.t / 1_000).toFixed(3).padStart(9)} ${event.line}\n`,
      );
    },
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}
