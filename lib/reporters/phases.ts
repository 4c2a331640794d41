import { formatMs } from '../core/duration.ts';
import { formatSubject } from '../core/format-subject.ts';
import type { Foretold, ForetoldPart, OutagePhase } from '../core/recovery.ts';
import type { Report } from '../core/report.ts';
import { outagePhases, type SeenPhase, type SplitOutage } from '../measures/outage-phases.ts';

/** Predictions know three parts: which of them holds each phase. */
const PART_OF: Readonly<Record<OutagePhase, ForetoldPart['phase']>> = {
  noticed: 'noticed',
  decided: 'decided',
  moved: 'decided',
  served: 'clients back',
  'clients back': 'clients back',
};

/** Of an outage of which nothing was logged or foretold, its recovery times say all that is known. */
export const explainedOutages = (report: Report): readonly SplitOutage[] =>
  outagePhases(report).filter(({ way, foretold }) => (way ?? foretold) !== undefined);

export const seenPhases = ({ phases }: SplitOutage): readonly SeenPhase[] =>
  phases.filter((phase) => phase.status === 'seen');

/** A phase, with those before it that were not seen: `noticed to served`. */
export function spanName({ phases }: SplitOutage, { phase }: SeenPhase): string {
  const upTo = phases.slice(
    0,
    phases.findIndex((one) => one.phase === phase),
  );
  const [first] = upTo.slice(upTo.findLastIndex(({ status }) => status === 'seen') + 1);
  return first === undefined ? phase : `${first.phase} to ${phase}`;
}

/** What was foretold of the phase, and of those before it that were not seen. */
export function partsOf(outage: SplitOutage, { phase }: SeenPhase): readonly ForetoldPart[] {
  if (isOfAnotherWay(outage)) return [];
  const seen = seenPhases(outage);
  const firstSeen = (part: ForetoldPart) =>
    seen.find((one) => RANK[PART_OF[one.phase]] >= RANK[part.phase])?.phase;
  return outage.foretold?.parts.filter((part) => firstSeen(part) === phase) ?? [];
}

/** Another recovery could have taken longest than the one that did: the parts of one are not those of the other. */
export const isOfAnotherWay = ({ way, foretold }: SplitOutage): boolean =>
  way !== undefined && foretold?.way !== undefined && way !== foretold.way;

const RANK = { noticed: 0, decided: 1, 'clients back': 2 } as const;

/** `5.00 s to 5.50 s`. */
export function rangeWords(parts: readonly Pick<Foretold, 'minMs' | 'maxMs'>[]): string {
  const [least, most] = [sumOf(parts, 'minMs'), sumOf(parts, 'maxMs')];
  if (!Number.isFinite(least)) return 'for ever';
  if (!Number.isFinite(most)) return `${formatMs(least)} or longer`;
  if (least === most) return formatMs(most);
  return least === 0 ? `up to ${formatMs(most)}` : `${formatMs(least)} to ${formatMs(most)}`;
}

const sumOf = (
  parts: readonly Pick<Foretold, 'minMs' | 'maxMs'>[],
  end: 'minMs' | 'maxMs',
): number => parts.reduce((sum, part) => sum + (part[end] ?? Number.POSITIVE_INFINITY), 0);

/** `net_ticktime = 6 (rabbitmq/rabbitmq.conf:15)`, or what else takes that time. */
export const ownerWords = ({ knob, settings }: ForetoldPart): string =>
  [...Map.groupBy(settings, ({ name, value, file }) => `${name} = ${value} (${file}`)]
    .map(([said, same]) => `${said}:${same.map(({ line }) => line).join(', ')})`)
    .join(', ') || knob;

/** The longest phase, and the part of it that usually takes longest: the short answer to why it took so long. */
export function mostly(outage: SplitOutage): string {
  const [longest] = seenPhases(outage).toSorted((one, other) => other.ms - one.ms);
  if (longest === undefined) return '';
  const usual = (part: ForetoldPart) => sumOf([part], 'minMs') + sumOf([part], 'maxMs');
  const parts = seenPhases(outage)
    .filter(({ phase }) => PART_OF[phase] === PART_OF[longest.phase])
    .flatMap((phase) => partsOf(outage, phase));
  const [owner] = parts.toSorted((one, other) => usual(other) - usual(one));
  const what = `${formatMs(longest.ms)} until ${UNTIL[longest.phase]}`;
  if (owner === undefined) return what;
  const isExplained = longest.ms - longest.resolutionMs <= sumOf(parts, 'maxMs');
  return `${what}: ${isExplained ? ownerWords(owner) : `no setting that is known here explains it beyond ${formatMs(sumOf(parts, 'maxMs'))}`}`;
}

const UNTIL: Readonly<Record<OutagePhase, string>> = {
  noticed: 'it was noticed',
  decided: 'it was decided',
  moved: 'it had moved',
  served: 'the first client was served',
  'clients back': 'all clients were back',
};

/** Of an outage that took longer than its files allow: by how much, and from which phase on. */
export function overrun(outage: SplitOutage): string | undefined {
  const { foretold, outageMs, subject } = outage;
  const seen = seenPhases(outage);
  const isLate = ({ phase, endsAtMs, resolutionMs }: SeenPhase) => {
    const upTo = foretold?.parts.filter((part) => RANK[part.phase] <= RANK[PART_OF[phase]]) ?? [];
    return endsAtMs - resolutionMs > sumOf(upTo, 'maxMs');
  };
  const [first, last] = [seen.find(isLate), seen.at(-1)];
  if (foretold === undefined || first === undefined || last === undefined || !isLate(last)) {
    return undefined;
  }
  return `${formatSubject(subject)} took ${formatMs(outageMs)}, longer than its files allow (${rangeWords([foretold])}): it was late from ${first.phase} on, ${formatMs(first.endsAtMs)} after the blow`;
}

/** `noticed 5.02 s, decided 1.00 s, …`; what was not seen is said so. */
export const phaseWords = (outage: SplitOutage): string =>
  outage.phases
    .map((one) => `${one.phase} ${one.status === 'seen' ? formatMs(one.ms) : 'not seen'}`)
    .join(', ');
