import { UNTIL_HEALED_MS } from '../../core/model/fault.ts';
import { formatElapsed } from './format-elapsed.ts';
import { type Line, type Span, span } from './line.ts';
import { type Ranked, ranks } from './ranked.ts';
import type { FaultStage, FaultState } from './state.ts';

/** How many past and how many pending faults are shown. The others are only counted. */
const SHOWN = 3;

/** Renders the current part of the schedule: past, active and pending faults. */
export function renderFaults(injections: readonly FaultState[]): readonly Ranked[] {
  const over = injections.filter(({ stage }) => timeOf(stage) === 'over');
  const underWay = injections.filter(({ stage }) => timeOf(stage) === 'under way');
  const toCome = injections.filter(({ stage }) => timeOf(stage) === 'to come');
  const longOver = over.length - SHOWN;
  return [
    ...(longOver > 0 ? [counted(`${longOver} earlier faults`, ranks.healedFault)] : []),
    ...over
      .slice(-SHOWN)
      .map((injection) => ({ line: lineOf(injection), rank: ranks.healedFault })),
    ...underWay.map((injection) => ({ line: lineOf(injection), rank: ranks.activeFault })),
    ...toCome
      .slice(0, SHOWN)
      .map((injection) => ({ line: lineOf(injection), rank: ranks.pendingFault })),
    ...(toCome.length > SHOWN
      ? [counted(`${toCome.length - SHOWN} more faults to come`, ranks.pendingFault)]
      : []),
  ];
}

const counted = (text: string, rank: number): Ranked => ({
  line: [span(`   … ${text}`, 'dim')],
  rank,
});

function timeOf({ is }: FaultStage): 'over' | 'under way' | 'to come' {
  switch (is) {
    case 'healed':
    case 'not done':
    case 'met nobody':
    case 'withheld':
      return 'over';
    case 'falling':
    case 'in force':
      return 'under way';
    case 'to come':
    case 'after previous':
    case 'after recovery':
      return 'to come';
  }
}

function lineOf({ number, fault, targets, links, stage, proven }: FaultState): Line {
  const where = fault === 'none' ? '' : ` ${links ?? `on ${targets}`}`;
  const [sign, text] = describeStage(stage);
  const unproven = proven === 'no' ? [span('  ? not proven', 'attention')] : [];
  return [sign, span(`  ${number}  ${fault}${where}: `), span(text, sign.style), ...unproven];
}

function describeStage(stage: FaultStage): readonly [Span, string] {
  switch (stage.is) {
    case 'to come':
      return [span('·', 'dim'), formatted(stage)];
    case 'after previous':
    case 'after recovery':
      return [span('·', 'dim'), stage.is];
    case 'falling':
      return [span('▶', 'attention'), `injecting for ${formatElapsed(stage.forMs)}`];
    case 'in force': {
      const { forMs, healsInMs } = stage;
      const isOpen = forMs + healsInMs >= UNTIL_HEALED_MS;
      const then = isOpen
        ? 'until it is healed'
        : healsInMs > 0
          ? `heals in ${formatElapsed(healsInMs)}`
          : 'being healed';
      return [span('▶', 'attention'), `active for ${formatElapsed(forMs)}, ${then}`];
    }
    case 'healed':
      return [
        span('✓', 'dim'),
        `lasted ${formatElapsed(stage.lastedMs)}, healed ${formatElapsed(stage.agoMs)} ago`,
      ];
    case 'not done':
      return [
        span('?', 'attention'),
        `could not be injected, given up ${formatElapsed(stage.agoMs)} ago`,
      ];
    case 'met nobody':
      return [span('?', 'attention'), 'no machine matched the target'];
    case 'withheld':
      return [span('–', 'attention'), 'not injected: the cluster was not healthy'];
  }
}

function formatted({ atMs, inMs }: Extract<FaultStage, { is: 'to come' }>): string {
  if (inMs === undefined) return `${formatElapsed(atMs)} into chaos`;
  return inMs > 0 ? `in ${formatElapsed(inMs)}` : 'due now';
}
