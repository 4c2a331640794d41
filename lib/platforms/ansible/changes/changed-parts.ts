import { realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ChangedFile, ChangedParts, Place } from '../../../core/deployment/changed-parts.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import type { AnsiblePlan, Provisioner } from '../plan.ts';
import { outlineOf } from '../project/answers.ts';
import { copiedFiles } from '../project/copy.ts';
import { sourceOf } from '../project/layout.ts';
import { taskMasker } from '../provisioning/task-names.ts';
import { compareParts, UNUSED } from './compare-parts.ts';
import type { Outline } from './outline.ts';
import { nearName, versionOf } from './usage.ts';

type Version = Pick<AnsiblePlan, 'provisioner' | 'secrets' | 'clientFolders'>;

/** Splits the differences of copied files into plays, tasks and variables. Each version's own Ansible parses them. */
export function changedParts(
  baseline: Version,
  candidate: Version,
  differences: readonly Difference[],
): ChangedParts {
  const changed = differences.filter(
    ({ file }) => !isOfClient(file, baseline) && !isOfClient(file, candidate),
  );
  const names = changed.map(({ file }) => file);
  const [old, now] = [parse(baseline.provisioner, names), parse(candidate.provisioner, names)];
  const split = names.filter((file) =>
    [old, now].every((one) => !one.places.has(file) || one.outline[file]),
  );
  const partsIn = ({ outline }: Parsed) =>
    split.flatMap((file) => outline[file]?.parts.map((part) => ({ ...part, file })) ?? []);
  const parts = compareParts(partsIn(old), partsIn(now), {
    mentions: searchIn(candidate.provisioner),
    inOneVersion: new Set(
      split
        .filter((file) => old.places.has(file) !== now.places.has(file))
        .map((file) => basename(file)),
    ),
    placeOf: (file) => now.places.get(file) ?? old.places.get(file) ?? [],
  });
  const mask = taskMasker([...baseline.secrets, ...candidate.secrets], candidate.provisioner);
  const files = changed.map(
    ({ file, change }): ChangedFile => ({
      difference: { file, change, ...UNUSED },
      before: old.places.get(file) ?? [],
      after: now.places.get(file) ?? [],
      ...(split.includes(file) && {
        parts: parts
          .filter(({ difference }) => difference.file === file)
          .map(({ difference, ...part }) => ({
            ...part,
            difference: { ...difference, setting: mask(difference.setting ?? '') },
          })),
      }),
      ...(![old, now].some(({ outline }) => outline[file]?.isAnsible) && { mayBeData: true }),
    }),
  );
  return {
    versions: {
      baseline: versionOf(baseline.provisioner),
      candidate: versionOf(candidate.provisioner),
    },
    files,
  };
}

/** Docker reads these, to build the user's own clients. */
const isOfClient = (file: string, { clientFolders, provisioner }: Version): boolean =>
  clientFolders
    .values()
    .some((one) => isWithin(sourceOf(provisioner, join(provisioner.workingFolder, file)), one));

interface Parsed {
  /** Of those changed files that this version has. */
  readonly places: ReadonlyMap<string, Place>;
  readonly outline: Outline;
}

/** No Ansible is started for these. */
const IS_TEXT = /\.(j2|md|rst)$/;

function parse(provisioner: Provisioner, names: readonly string[]): Parsed {
  const copies = Map.groupBy(
    provisioner.files.filter((file) => names.includes(nearName(provisioner, file))),
    (file) => realpathSync(sourceOf(provisioner, file)),
  );
  const places = new Map(
    copies
      .values()
      .map((same) => same.map((file) => nearName(provisioner, file)))
      .flatMap((same) => same.map((name) => [name, same] as const)),
  );
  const wanted = [...places.keys()].filter((name) => !IS_TEXT.test(name));
  return { places, outline: wanted.length === 0 ? {} : outlineOf(provisioner, wanted) };
}

function searchIn(provisioner: Provisioner): (pattern: RegExp) => boolean {
  let texts: readonly string[] | undefined;
  return (pattern) => {
    texts ??= copiedFiles(provisioner).flatMap(([name, file]) =>
      /\.(md|rst)$/.test(name) ? [] : (textOf(file) ?? []),
    );
    return texts.some((text) => pattern.test(text));
  };
}
