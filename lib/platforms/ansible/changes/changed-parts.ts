import { readFileSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Difference } from '../../../core/user-files/difference.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import type { ChangedFile, ChangedParts, Place } from '../../../model/deployment/changed-parts.ts';
import type { AnsiblePlan, Provisioner } from '../plan.ts';
import { outlinesOf } from '../project/answers.ts';
import { copiedFiles } from '../project/copy.ts';
import { sourceOf } from '../project/layout.ts';
import { taskMasker } from '../provisioning/masks.ts';
import { upgradedSetting } from '../provisioning/upgrade.ts';
import { compareParts, UNUSED } from './compare-parts.ts';
import { comparePieces, type Side, type Sides } from './compare-pieces.ts';
import type { Outline } from './outline.ts';
import { nearName, versionOf } from './usage.ts';

type Version = Pick<AnsiblePlan, 'provisioner' | 'secrets' | 'clientFolders'>;

/** The folder with collections that has a file, if that folder is outside the project. */
const collectionsOf = (file: string): string | undefined =>
  /^\.\.\/(.*?\/)?ansible_collections\//.exec(file)?.[0];

const allCollectionsOf = ({ provisioner }: Version): ReadonlySet<string | undefined> =>
  new Set(provisioner.files.map((file) => collectionsOf(nearName(provisioner, file))));

/** Splits the differences of copied files into plays, tasks and variables. Each version's own Ansible parses them. */
export function changedParts(
  baseline: Version,
  candidate: Version,
  differences: readonly Difference[],
): ChangedParts {
  const isUpgrade = upgradedSetting(baseline.provisioner, candidate.provisioner) !== undefined;
  // In an upgrade, a release's own collections belong to the tool, like the packages that pip installs.
  const ofOneRelease = allCollectionsOf(baseline).symmetricDifference(allCollectionsOf(candidate));
  const changed = differences
    .filter(({ file }) => !isOfClient(file, baseline) && !isOfClient(file, candidate))
    .filter(({ file }) => !(isUpgrade && ofOneRelease.has(collectionsOf(file) ?? '')));
  const names = changed.map(({ file }) => file);
  const [before, after] = [
    locate(baseline.provisioner, names),
    locate(candidate.provisioner, names),
  ];
  const [ofBaseline = {}, ofCandidate = {}] = outlinesOf([before.question, after.question]);
  const old: Parsed = { places: before.places, outline: ofBaseline };
  const now: Parsed = { places: after.places, outline: ofCandidate };
  const split = names.filter((file) =>
    [old, now].every((one) => !one.places.has(file) || one.outline[file]?.parts),
  );
  const sides = {
    old: sideOf(baseline.provisioner, old, split),
    now: sideOf(candidate.provisioner, now, split),
  };
  const parts = compareParts({
    ...sides,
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
            pieces: (part.pieces ?? []).map((one) => ({ ...one, name: mask(one.name) })),
            difference: { ...difference, setting: mask(difference.setting ?? '') },
          })),
      }),
      ...(![old, now].some(({ outline }) => outline[file]?.isAnsible) &&
        asData(file, [old, now], sides)),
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

/** Whether a file belongs to the Docker build of one of the user's own clients. */
const isOfClient = (file: string, { clientFolders, provisioner }: Version): boolean =>
  clientFolders
    .values()
    .some((one) => isWithin(sourceOf(provisioner, join(provisioner.workingFolder, file)), one));

interface Parsed {
  /** The place of each changed file that this version has. */
  readonly places: ReadonlyMap<string, Place>;
  readonly outline: Outline;
}

/** The places of the changed files in a version, and the question for their outline. */
function locate(provisioner: Provisioner, names: readonly string[]) {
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
  const wanted = [...copies].flatMap(([path, same]) =>
    isPlainText(path) ? [] : same.map((file) => nearName(provisioner, file)),
  );
  return { places, question: { provisioner, changed: wanted } };
}

/** Whether a file is documentation without Jinja syntax. Ansible is not started to parse such a file. */
const isPlainText = (path: string): boolean =>
  /\.(md|rst)$/.test(path) && !/\{[{%]/.test(readFileSync(path, 'utf8'));

function sideOf(provisioner: Provisioner, { outline }: Parsed, split: readonly string[]): Side {
  const parts = split.flatMap(
    (file) => outline[file]?.parts?.map((part) => ({ ...part, file })) ?? [],
  );
  const templates = Object.values(outline).flatMap(
    ({ isAnsible, template }) => (!isAnsible && template) || [],
  );
  return {
    parts,
    pieces: [...parts, ...templates].flatMap(({ pieces = [] }) => pieces),
    mentions: searchIn(provisioner),
  };
}

const FOR_TASKS = /\.j2$|(^|\/)(templates|roles\/.+\/files)\//;
const NO_BRANCHES = '?';

/** The parts of a changed file that a run must use, if the file is a template or the data of a task. */
function asData(
  file: string,
  [old, now]: readonly [Parsed, Parsed],
  sides: Sides,
): Pick<ChangedFile, 'mayBeData' | 'needsTask' | 'shape' | 'pieces'> {
  const ownerIn = ({ outline, places }: Parsed) => ({
    pieces: outline[file]?.template?.pieces,
    place: places.get(file) ?? [],
  });
  const shape = now.outline[file]?.template?.shape ?? NO_BRANCHES;
  return {
    mayBeData: true,
    ...(FOR_TASKS.test(file) && { needsTask: true }),
    shape: ownerIn(now).place.map((name) => name + shape),
    pieces: comparePieces(ownerIn(old), ownerIn(now), sides),
  };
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
