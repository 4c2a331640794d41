import { readdirSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { makeFolder } from '../../core/errors/write-errors.ts';
import { tryParseJson } from '../../core/text/json.ts';
import type { Journal, JournalEntry } from '../../model/scenario/journal.ts';
import type { Environment } from '../../platforms/docker/api/endpoint.ts';
import { ownerState, thisProcess } from '../../platforms/docker/api/owner.ts';
import { readIfThere } from '../../platforms/docker/host/read-if-there.ts';
import { platforms } from '../../platforms/index.ts';
import { type AppendedFile, openAppendedFile } from './appended-file.ts';

/** The folder for journals: the state directory of the XDG base directory specification. */
export const journalFolder = (env: Environment): string =>
  join(env['XDG_STATE_HOME'] || join(homedir(), '.local', 'state'), 'blackstart');

/** Machines that outlive their run, as their platform describes them. */
export interface Lasting {
  readonly platform: string;
  readonly record: unknown;
}

/**
 * Opens a run's journal, a JSON Lines file. It records the owning process, the lasting machines if
 * any, and then each fault before its injection and after its heal. Every line is synced before the
 * run continues. If that fails, `begin` rejects, so the fault is not injected. `finish` never rejects.
 *
 * The file is deleted once the run has healed everything. If a heal failed, it stays until
 * `blackstart clean` has dealt with the fault.
 */
export async function openJournal(
  folder: string,
  run: string,
  lasting?: Lasting,
): Promise<Journal & AsyncDisposable> {
  const path = join(folder, `${run}.jsonl`);
  const file = openFile(folder, path);
  const write = (line: object) => file.appendAndSync(`${JSON.stringify(line)}\n`);
  const inForce = new Set<string>();
  await using onFailure = new AsyncDisposableStack();
  onFailure.defer(async () => {
    await file[Symbol.asyncDispose]();
    // A file that stays counts as the journal of a dead process, and the next run removes it.
    if (inForce.size === 0) await rm(path).catch(() => 'the folder has become read-only');
  });
  await write({ run, owner: thisProcess() });
  if (lasting !== undefined) await write({ [lasting.platform]: lasting.record });
  const cleanUp = onFailure.move();
  return {
    begin: async (entry) => {
      await write({ begin: entry });
      inForce.add(entry.id);
    },
    finish: async (id) => {
      await write({ finish: id }).catch(() => 'a fault may be healed twice');
      inForce.delete(id);
    },
    [Symbol.asyncDispose]: () => cleanUp.disposeAsync(),
  };
}

const REMEDY = 'set XDG_STATE_HOME to another folder for the journal of faults';

function openFile(folder: string, path: string): AppendedFile {
  makeFolder(folder, REMEDY);
  return openAppendedFile(path, { flags: 'ax', mode: 0o600, remedy: REMEDY });
}

/**
 * Removes the journals of runs whose process is dead. Call it after their containers have been
 * removed, since those need no healing. Journals of lasting machines stay until their faults are
 * healed.
 */
export function removeDeadJournals(folder: string): void {
  for (const { path, lasting } of deadJournals(folder)) {
    if (lasting === undefined) rmSync(path, { force: true });
  }
}

/** The journal of a dead process. */
export interface DeadJournal {
  readonly path: string;
  /** Undefined if it created all its machines. */
  readonly lasting: Lasting | undefined;
  /** The faults that it began to inject and did not heal. */
  readonly inForce: readonly JournalEntry[];
}

export const deadJournals = (folder: string): readonly DeadJournal[] =>
  journalsIn(folder).flatMap((name) => {
    const path = join(folder, name);
    const [first = '', ...lines] = linesIn(path);
    return ownerState(ownerOf(first)) === 'dead' ? [{ path, ...parseJournal(lines) }] : [];
  });

/** Empty if another process has removed the file meanwhile. */
const linesIn = (path: string): readonly string[] => (readIfThere(path) ?? '').split('\n');

/** The last line may be truncated. In that case its fault was not injected yet. */
function parseJournal(lines: readonly string[]): Omit<DeadJournal, 'path'> {
  const inForce = new Map<string, JournalEntry>();
  let lasting: Lasting | undefined;
  for (const line of lines) {
    const { data } = lineSchema.safeParse(tryParseJson(line));
    if (data === undefined) continue;
    if ('platform' in data) lasting = data;
    else if ('begin' in data) inForce.set(data.begin.id, data.begin);
    else inForce.delete(data.finish);
  }
  return { lasting, inForce: [...inForce.values()] };
}

const lineSchema = z.union([
  ...platforms.map(({ name }) =>
    z
      .object({ [name]: z.looseObject({}) })
      .transform((line): Lasting => ({ platform: name, record: line[name] })),
  ),
  z.object({
    begin: z.object({
      id: z.string(),
      fault: z.object({
        kind: z.string(),
        settings: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])),
        lastsMs: z.number(),
      }),
      machines: z.array(z.string()),
      services: z.array(z.string()),
    }),
  }),
  z.object({ finish: z.string() }),
]);

function journalsIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).filter((name) => name.endsWith('.jsonl'));
  } catch {
    // The folder was never created.
    return [];
  }
}

/** A journal with a truncated first line counts as that of a dead process on this host. */
function ownerOf(line: string): string {
  return line.match(/"owner":"([^"]+)"/)?.[1] ?? `${thisProcess().split('/')[0]}/-/-/-`;
}
