import type {
  ChangedFile,
  ChangedPart,
  ChangedParts,
  Place,
} from '../../../../core/deployment/changed-parts.ts';
import type { Usage, Use } from '../../../../core/history/usage.ts';
import type { Difference } from '../../../../core/user-files/difference.ts';

/** What the playbooks of both versions have used. */
export interface Usages {
  readonly onNewMachines: readonly Usage[];
  readonly onRunningCluster: readonly Usage[];
}

/** A difference for each changed task, variable or other file. One that was used covers no other. */
export function judgeParts(
  { versions, files }: ChangedParts,
  usages: Usages,
): readonly Difference[] {
  const seen = { old: seenIn(usages, versions.baseline), now: seenIn(usages, versions.candidate) };
  return files.flatMap((file) => {
    const { parts, mayBeData, before, after, difference } = file;
    const isParsed = seen.old.anywhere('parsed', before) || seen.now.anywhere('parsed', after);
    if (parts === undefined && isParsed)
      return listed(difference, notJudged('its tasks or variables could not be compared'));
    if (parts === undefined || (mayBeData && !isParsed))
      return listed(difference, ofFile(file, seen));
    if (parts.length === 0) return listed(difference, SAME);
    return parts.map((part) => listed(part.difference, RULES[part.kind](part, seen)));
  });
}

/** Whether a changed task or variable has acted on any machine, even if that is too little to judge it. */
export function hasAnyEffect({ versions, files }: ChangedParts, usages: Usages): boolean {
  const [old, now] = [seenIn(usages, versions.baseline), seenIn(usages, versions.candidate)];
  return files
    .flatMap(({ parts = [] }) => parts)
    .some(({ before, after }) =>
      (['ran', 'handled'] as const).some(
        (use) => old.anywhere(use, before) || now.anywhere(use, after),
      ),
    );
}

type Lookup = (use: Use, place: Place) => boolean;
type Seen = Readonly<Record<keyof Usages | 'anywhere', Lookup>>;
type Both = Readonly<Record<'old' | 'now', Seen>>;
type Finding = Pick<Difference, 'status' | 'reason'>;

function seenIn(usages: Usages, version: string): Seen {
  const lookUp = (all: readonly Usage[]): Lookup => {
    const marks = new Set(all.flatMap((one) => (one.version === version ? one.marks : [])));
    return (use, place) => place.some((name) => marks.has(`${use} ${name}`));
  };
  const [onNewMachines, onRunningCluster] = [
    lookUp(usages.onNewMachines),
    lookUp(usages.onRunningCluster),
  ];
  return {
    onNewMachines,
    onRunningCluster,
    anywhere: (use, place) => onNewMachines(use, place) || onRunningCluster(use, place),
  };
}

/** What is accepted or harmless without a use stays so. */
function listed(ifUnused: Difference, finding: Finding): Difference {
  const { next: _, ...plain } = ifUnused;
  if (finding.status !== 'not judged') return { ...plain, ...finding };
  return ifUnused.status === 'not judged' ? { ...ifUnused, ...finding } : ifUnused;
}

const SAME: Finding = {
  status: 'same meaning',
  reason: 'Ansible reads the same tasks and variables',
};
const exercised = (reason: string): Finding => ({ status: 'exercised', reason });
const notJudged = (reason: string): Finding => ({ status: 'not judged', reason });

const RULES: Readonly<Record<ChangedPart['kind'], (part: ChangedPart, seen: Both) => Finding>> = {
  task: ofTask,
  variable: ofVariable,
  rest: ofFile,
};

function ofFile({ before, after }: ChangedFile | ChangedPart, { old, now }: Both): Finding {
  const isRead = after.length > 0 ? now.anywhere('read', after) : old.anywhere('read', before);
  return isRead ? exercised('a playbook read it') : notJudged('no playbook read it');
}

/** A task may be only for installing. A handler will meet the data one day, so new machines do not test it. */
const hasRun = (seen: Seen, place: Place): boolean =>
  seen.anywhere('ran', place) || seen.onRunningCluster('handled', place);

function ofTask(part: ChangedPart, { old, now }: Both): Finding {
  const { before, after, only, overtaken = [], items = [], needsChange } = part;
  if (after.length === 0)
    return hasRun(old, before)
      ? exercised('it ran under the baseline')
      : notJudged(`under the baseline, it ${fateOf(old, before)}`);
  if (hasRun(now, after)) {
    const item = items.find((one) => !hasRun(now, one));
    if (item !== undefined) return notJudged(`a new item of its loop ${fateOf(now, item)}`);
    if (needsChange && !now.onRunningCluster('changed', after))
      return notJudged(
        'it reacts otherwise to a change, and had none to react to on the cluster with data',
      );
    const hasMetData = now.onRunningCluster('ran', after) || now.onRunningCluster('handled', after);
    return exercised(hasMetData ? 'it ran on the cluster with data' : 'it ran on new machines');
  }
  if (only !== undefined && hasRun(old, before) && !now.anywhere('handled', after))
    return exercised('it ran under the baseline, and no longer does');
  const isSame =
    only === 'position' &&
    old.onNewMachines('handled', before) === now.onNewMachines('handled', after);
  return isSame && overtaken.every((one) => hasRun(now, one))
    ? SAME
    : notJudged(`it ${fateOf(now, after)}`);
}

function fateOf(seen: Seen, place: Place): string {
  if (seen.anywhere('handled', place))
    return 'ran only on new machines, and not on the cluster with data';
  return seen.anywhere('skipped', place)
    ? 'was skipped, or cannot work in a container'
    : 'never ran';
}

function ofVariable({ before, after, name = [] }: ChangedPart, { old, now }: Both): Finding {
  const [own, other, place] = after.length > 0 ? [now, old, after] : [old, now, before];
  if (hasRun(own, place))
    return exercised(`a task${own === old ? ' of the baseline' : ''} used it`);
  if (own.anywhere('handled', place))
    return own === old && now.onRunningCluster('handled', name)
      ? exercised('a handler ran without it')
      : notJudged('only a handler on new machines used it, and none on the cluster with data');
  if (own.anywhere('skipped', place))
    return hasRun(other, name)
      ? exercised('it decided whether a task ran')
      : notJudged('only skipped tasks used it');
  return notJudged(
    hasRun(own, name) ? 'the tasks used another definition of it' : 'nothing used it',
  );
}
