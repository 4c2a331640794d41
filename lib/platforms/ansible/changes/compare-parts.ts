import { isDeepStrictEqual } from 'node:util';
import type { Difference } from '../../../core/user-files/difference.ts';
import type { ChangedPart, Place } from '../../../model/deployment/changed-parts.ts';
import { comparePieces, type Side, type Sides, word } from './compare-pieces.ts';
import { type Pair, type PartOfFile, pairsOf } from './pairs.ts';

export interface Surroundings extends Sides {
  /** The base names of the added and the removed files. */
  readonly inOneVersion: ReadonlySet<string>;
  readonly placeOf: (file: string) => Place;
}

/** The plays, tasks and variables that differ in more than their spelling. */
export function compareParts(surroundings: Surroundings): readonly ChangedPart[] {
  const pairs = pairsOf(surroundings.old.parts, surroundings.now.parts);
  const context = { ...surroundings, pairs };
  return pairs.flatMap(({ old, now }): ChangedPart | [] => {
    const part = now === undefined ? old : now;
    const { kind, name, file, unusable, onlyIncludes = '' } = part;
    const found = old && now ? changeOf(old, now, context) : { change: now ? 'added' : 'removed' };
    // Skip a task that only includes an added or removed file. The tasks of that file are judged themselves.
    if (found === undefined || (surroundings.inOneVersion.has(onlyIncludes) && !(old && now)))
      return [];
    const { change, ...needs } = found;
    const ownerOf = (one: PartOfFile | undefined) => ({
      pieces: one?.pieces,
      place: one ? placeOf(one, surroundings) : [],
    });
    const [before, after] = [ownerOf(old), ownerOf(now)];
    return {
      ...needs,
      kind: kind === 'variable' || kind === 'rest' ? kind : 'task',
      ...(kind === 'variable' && { name: [`$${name}`] }),
      ...(unusable !== undefined && { isUnusable: true }),
      before: before.place,
      after: after.place,
      pieces: comparePieces(before, after, surroundings),
      difference: {
        file,
        ...(now?.line && { line: now.line }),
        setting: name,
        change: kind === 'rest' ? change : `${kind} ${change}`,
        ...(now === undefined && isForgotten(part, surroundings.now)
          ? FORGOTTEN
          : { ...UNUSED, ...(unusable !== undefined && { reason: unusable }) }),
      },
    };
  });
}

type Status = Pick<Difference, 'status' | 'reason'>;

export const UNUSED: Status = { status: 'not judged', reason: 'no playbook used it' };
const FORGOTTEN: Status = { status: 'harmless', reason: 'no file names it any more' };

/**
 * The place of a part in marks. That of a role dependency has no file, because a running role does not know which file
 * has listed it.
 */
const placeOf = ({ file, place }: PartOfFile, surroundings: Surroundings): Place =>
  place.startsWith(' role ') ? [place] : surroundings.placeOf(file).map((name) => name + place);

type Change = Pick<ChangedPart, 'only' | 'overtaken' | 'items' | 'needsChange'> &
  Pick<Difference, 'change'>;

function changeOf(
  old: PartOfFile,
  now: PartOfFile,
  context: Surroundings & { readonly pairs: readonly Pair[] },
): Change | undefined {
  const newName = (name: string) =>
    context.pairs.find((one) => one.old?.kind === 'handler' && one.old.name === name)?.now?.name ??
    name;
  const reactsAlike = [old.onChange, old.onChange?.map(newName)].some((one) =>
    isDeepStrictEqual(new Set(one), new Set(now.onChange)),
  );
  const doesTheSame = old.meaning === now.meaning && isDeepStrictEqual(old.items, now.items);
  if (!doesTheSame || !reactsAlike || listensOtherwise(old, now, context.now)) {
    const items = (now.items ?? []).flatMap((item, index) =>
      old.items?.includes(item) === false
        ? [placeOf(now, context).map((one) => `${one}[${index}]`)]
        : [],
    );
    return { change: 'changed', items, ...(!reactsAlike && { needsChange: true }) };
  }
  if (old.condition !== now.condition)
    return { change: 'has another condition', only: 'condition' };
  if (now.kind === 'variable' || now.kind === 'rest') return undefined;
  const overtaken = context.pairs.flatMap((other) =>
    other.old && other.now && precedes(other.old, old) && precedes(now, other.now)
      ? [placeOf(other.now, context)]
      : [],
  );
  const isMoved = old.file !== now.file || overtaken.length > 0;
  return isMoved ? { change: 'moved', only: 'position', overtaken } : undefined;
}

const precedes = (one: PartOfFile, other: PartOfFile): boolean =>
  one.file === other.file && one.kind === other.kind && (one.line ?? 0) < (other.line ?? 0);

/**
 * Whether a handler reacts to other notifications than before. Renaming it together with all tasks that notify it is no
 * such change.
 */
function listensOtherwise(old: PartOfFile, now: PartOfFile, { mentions }: Side): boolean {
  const [before, after] = [topicsOf(old), topicsOf(now)];
  return (
    before.some((topic) => !after.includes(topic) && mentions(notifying(topic))) ||
    (now.listens ?? []).some((topic) => !before.includes(topic))
  );
}

const topicsOf = ({ kind, name, listens = [] }: PartOfFile): readonly string[] =>
  kind === 'handler' ? [name, ...listens] : [];

/** Matches a topic as a YAML value or item, other than the name of a task. */
const notifying = (topic: string): RegExp =>
  new RegExp(
    String.raw`((?<!\bname):|[-[,])[ \t]*["']?${RegExp.escape(topic)}["']?\s*($|[,\]}#])`,
    'm',
  );

/** Whether a removed handler or variable is no longer mentioned, so that no host could use it. */
function isForgotten(part: PartOfFile, { mentions }: Side): boolean {
  const { kind, name } = part;
  if (kind === 'handler') return !topicsOf(part).map(notifying).some(mentions);
  return kind === 'variable' && !name.startsWith('ansible_') && !mentions(word(name));
}
