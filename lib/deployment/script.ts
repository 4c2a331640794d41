import { readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ComposeSource, PlannedScript } from '../core/cluster/compose-plan.ts';
import { UsageError } from '../core/errors/errors.ts';
import { filesBelow, textOf } from '../platforms/compose/project/mounted-files.ts';
import { workingFolder } from '../platforms/compose/project/program.ts';

/**
 * The script of `afterUp`, with the files and folders that it names. A run copies only these, so the gate
 * knows everything that the script can read.
 *
 * @throws UsageError if it is no text file, or names too much
 */
export function planScript(path: string, source: ComposeSource): PlannedScript {
  if (textAt(path) === undefined) {
    throw new UsageError(
      `afterUp: expected a shell script of at most 256 KiB, found none at ${path}`,
      {
        hint: 'Name the script that you run after `docker compose up`.',
      },
    );
  }
  const entries = [...new Set([workingFolder(source), dirname(path)])].flatMap((folder) =>
    readdirSync(folder, { withFileTypes: true }),
  );
  const paths = new Set([path]);
  // The loop also visits what it adds, because one script may call another.
  for (const one of paths) {
    const text = one === path || one.endsWith('.sh') ? (textAt(one) ?? '') : '';
    for (const entry of entries) {
      const name = RegExp.escape(entry.name);
      // A folder often has the name of a service, so it counts only as a part of a path.
      const mention = entry.isDirectory() ? `(?:${name}(?=/)|(?<=/|cd )${name})` : name;
      if (new RegExp(String.raw`(?<![\w.-])${mention}(?![\w.-])`).test(text))
        paths.add(join(entry.parentPath, entry.name));
    }
  }
  filesBelow([...paths]);
  return { path, paths: [...paths] };
}

function textAt(path: string): string | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats && textOf({ path, stats });
}
