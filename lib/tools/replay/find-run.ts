import { existsSync, globSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../core/errors/errors.ts';

/** How many run names the hint lists. */
const SHOWN = 5;

const isRun = (folder: string): boolean =>
  existsSync(join(folder, 'history.jsonl')) && statSync(folder).isDirectory();

/**
 * The folder of a run, by its path, by its name in the reports folder, or by its id.
 *
 * @throws UsageError that lists the newest runs
 */
export function findRun(wanted: string, reports: string): string {
  const below = existsSync(reports) ? readdirSync(reports) : [];
  const byId = below.filter((name) => name.startsWith(wanted) && wanted !== '');
  const candidates = [wanted, join(reports, wanted), ...byId.map((name) => join(reports, name))];
  const found = candidates.find(isRun) ?? movedRun(basename(wanted), reports);
  if (found !== undefined) return found;
  const newest = below
    .toSorted()
    .reverse()
    .values()
    .filter((name) => isRun(join(reports, name)))
    .take(SHOWN)
    .toArray();
  throw new UsageError(
    `expected a run: a folder with a history.jsonl, or its name in ${reports}, found '${wanted}'`,
    {
      hint:
        newest.length === 0
          ? `There is no run in ${reports} yet; blackstart run creates one.`
          : `The newest are: ${newest.join(', ')}.`,
    },
  );
}

/** Finds a shard's run by its unique name. Its report still names the path that it had on the shard's host. */
function movedRun(name: string, reports: string): string | undefined {
  if (!/^\d{8}-\d{6}-[\w.-]+$/.test(name)) return undefined;
  return globSync(`**/${name}`, { cwd: reports })
    .map((path) => join(reports, path))
    .find(isRun);
}
