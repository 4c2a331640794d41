import { isDeepStrictEqual } from 'node:util';
import type { ChangedPiece } from '../../../../core/deployment/changed-parts.ts';
import { distinct } from '../../../../core/lists.ts';
import { shortList } from '../../../../core/text/short-list.ts';
import { type Both, exercised, type Finding, hasRun, notJudged } from './seen.ts';

/** A task, a variable or a template that was used is exercised only if each of its changed pieces was. */
export function withPieces(whole: Finding, pieces: readonly ChangedPiece[], seen: Both): Finding {
  if (whole.status !== 'exercised') return whole;
  const unused = pieces.filter((one) => !isUsed(one, seen));
  const outermost = unused.filter((one) => !unused.some((other) => isWithin(one, other)));
  const open = outermost.filter(
    ({ options }) => !options?.inBaseline.every((mark) => seen.old.anywhere(...mark)),
  );
  if (open.length > 0) return notJudged(shortList(distinct(open.map((one) => fateOf(one, seen)))));
  const off = outermost.map(
    (one) => `${nameOf(one)} has no effect: ${shortList(one.options?.names ?? [])} turns it off`,
  );
  return exercised([whole.reason, ...distinct(off)].join('; '));
}

function isUsed({ kind, before, after, only }: ChangedPiece, { old, now }: Both): boolean {
  if (hasRun(now, after)) return true;
  const hasTurnedOff = only === 'condition' || (kind === 'value' && now.anywhere('skipped', after));
  return (after.length === 0 || hasTurnedOff) && hasRun(old, before);
}

function isWithin({ within, after }: ChangedPiece, outer: ChangedPiece): boolean {
  const place = after.length > 0 ? outer.after : outer.before;
  return within.length > 0 && isDeepStrictEqual(within, place);
}

const nameOf = ({ name, after }: ChangedPiece): string =>
  after.length > 0 ? name : `${name} of the baseline`;

function fateOf(piece: ChangedPiece, { old, now }: Both): string {
  const [seen, place] = piece.after.length > 0 ? [now, piece.after] : [old, piece.before];
  if (seen.anywhere('handled', place))
    return `only a handler on new machines used ${nameOf(piece)}`;
  if (seen.anywhere('skipped', place)) return `only skipped tasks used ${nameOf(piece)}`;
  return `${piece.kind === 'branch' ? 'no host took' : 'nothing used'} ${nameOf(piece)}`;
}
