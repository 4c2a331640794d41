import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { gateJson } from '../../../lib/gate/report/json.ts';
import type { History } from '../../../lib/history/events.ts';
import { gateNames } from '../../../lib/history/stored-names.ts';
import { readHistoryFile } from '../../../lib/run/recording/history-file.ts';

/** The content of gate.json, with the names of the code. */
export type StoredGate = ReturnType<typeof gateNames.fromStored<ReturnType<typeof gateJson>>>;

/** Reads the folder of a finished gate. Undefined if the gate needed no run. */
export async function readGate(
  folder: string,
): Promise<{ readonly gate: StoredGate; readonly histories: readonly History[] } | undefined> {
  const stored: ReturnType<typeof gateJson> = JSON.parse(
    readFileSync(join(folder, 'gate.json'), 'utf8'),
  );
  if (!('runs' in stored)) return undefined;
  const gate = gateNames.fromStored(stored);
  const runs = new Set([...gate.runs, ...gate.doneAgain].flatMap((run) => run.folder ?? []));
  const paths = [...runs].map((run) => join(folder, 'runs', basename(run), 'history.jsonl'));
  return { gate, histories: await Promise.all(paths.map((path) => readHistoryFile(path))) };
}
