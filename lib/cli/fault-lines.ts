import type { Answer } from '../by-hand/protocol.ts';
import { formatMs } from '../core/duration.ts';
import { UNTIL_HEALED_MS } from '../core/fault.ts';

type Blow = Answer<'fault'>;

/** What became of a blow, as lines. */
export function faultLines(blow: Blow): readonly string[] {
  const { number, fault, whom, lastsMs, note, proofs } = blow;
  const until =
    lastsMs === 0
      ? ''
      : lastsMs >= UNTIL_HEALED_MS
        ? `, until: blackstart heal ${number}`
        : `, for ${formatMs(lastsMs)}`;
  return [
    `${number}: ${fault} at ${whom}${until}`,
    ...(note === undefined ? [] : [`  note: ${note}`]),
    ...proofs.map(proofLine),
  ];
}

export const healedLines = ({ number, fault, whom, proofs }: Blow): readonly string[] => [
  `${number}: ${fault} at ${whom} is healed`,
  ...proofs.map(proofLine),
];

const proofLine = ({ claim, observed, holds }: Blow['proofs'][number]): string =>
  holds
    ? `  ✓ ${claim}: ${observed}`
    : `  ? not proven: expected that ${claim}, observed: ${observed}`;

/** Whether somebody looked, and it is as claimed. */
export const isProven = ({ proofs }: Blow): boolean =>
  proofs.length > 0 && proofs.every(({ holds }) => holds);
