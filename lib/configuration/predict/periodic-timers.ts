import { productNamed } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { ConfigTexts, ParsedSetting } from '../../model/product/parsed-setting.ts';
import type { SystemTimer } from '../../model/product/periodic-timer.ts';
import type { TimerSetting } from '../../model/product/recovery.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { roleOf, singleLossOf } from './single-loss.ts';
import { ownLayers } from './system-predictions.ts';

/** Every periodic timer of a topology, according to its files. */
export const periodicTimersOf = (topology: Topology): readonly SystemTimer[] =>
  topology.systems.flatMap(({ name: system }) =>
    (productNamed(system)?.timers?.(ownLayers(topology, system), topology) ?? []).map((one) => ({
      ...one,
      system,
    })),
  );

/** The periodic timers that matter for a fault: observable ones first, then by longest period. */
export function periodicTimersFor(
  injection: Injection,
  topology: Topology,
): readonly SystemTimer[] {
  const loss = singleLossOf(injection, topology);
  const meeting = {
    fault: injection.fault.kind,
    loss,
    isOfMany: roleOf(injection.target) === undefined,
  };
  const isSeen = ({ sources }: SystemTimer) => Number(sources !== undefined);
  return periodicTimersOf(topology)
    .filter(({ system }) => loss?.service === undefined || loss.systems.includes(system))
    .filter(({ isRelevantTo }) => isRelevantTo(meeting))
    .toSorted((one, other) => isSeen(other) - isSeen(one) || other.periodMs - one.periodMs);
}

/**
 * The timers that faults can wait for. Throws UsageError if a fault names one that is missing or
 * not observable.
 */
export function awaitedTimers({ schedule, topology }: Scenario): readonly SystemTimer[] {
  if (schedule.every(({ tick }) => tick === undefined)) return [];
  const seen = periodicTimersOf(topology).filter(({ sources }) => sources !== undefined);
  const names = seen.map(({ name }) => name);
  const problems = schedule.flatMap(({ tick }, index) =>
    tick === undefined || names.includes(tick.of)
      ? []
      : `fault ${index + 1}: expected a timer whose ticks can be observed, found '${tick.of}'`,
  );
  if (problems.length === 0) return seen;
  throw new UsageError(problems.join('\n'), {
    hint: `With these files, ${topology.name} has these timers: ${names.join(', ') || 'none'} (docs/guides/sweep.md).`,
  });
}

/** A timer of a product, and where its files set it. */
export interface ConfiguredTimer {
  readonly timer: TimerSetting;
  readonly setting: ParsedSetting;
}

/** The timers that a system's files set. The last line in each section wins. */
export function timersIn(system: string, texts: ConfigTexts): readonly ConfiguredTimer[] {
  const { files = [], recovery } = productNamed(system) ?? {};
  return files.flatMap(({ program, read }) => {
    const timers = recovery?.timers.filter((timer) => timer.program === program) ?? [];
    const { settings } = timers.length === 0 ? { settings: [] } : read(texts);
    return timers.flatMap((timer) => {
      const reported = (timer.read?.(texts).settings ?? settings).filter(
        ({ name, section }) => name === timer.name && (timer.section?.test(section) ?? true),
      );
      const last = new Map(reported.map((setting) => [setting.section, setting]));
      const once = new Map([...last.values()].map((one) => [`${one.file} ${one.line}`, one]));
      return [...once.values()].map((setting) => ({ timer, setting }));
    });
  });
}
