import { contentsDigest } from '../../../core/user-files/mounted-files.ts';
import { nearName } from '../changes/usage.ts';
import type { Provisioner } from '../plan.ts';
import { copiedFiles } from '../project/copy.ts';
import { checkpoints } from '../stages/checkpoint.ts';

/**
 * The `offered` files that a task has read in a cached provisioning of this project. That provisioning
 * may have had other contents in them, and in no other file.
 */
export function readByTasks(
  provisioner: Provisioner,
  offered: readonly string[],
): ReadonlySet<string> {
  const aside = new Set(offered);
  const others = copiedFiles(provisioner).filter(([name]) => !aside.has(name));
  const marks = new Set(
    checkpoints(process.env)
      .filter(({ files }) => {
        const digests = new Map(files);
        return others.every(([name, file]) => digests.get(name) === contentsDigest(file));
      })
      .flatMap(({ stages }) => stages.flatMap((one) => one.marks)),
  );
  return new Set(
    offered.filter((name) =>
      ['ran', 'handled', 'skipped', 'parsed'].some((use) =>
        marks.has(`${use} ${nearName(provisioner, name)}`),
      ),
    ),
  );
}
