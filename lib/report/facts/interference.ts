import type { History } from '../../core/history/events.ts';
import type { EventOf } from '../../core/history/history.ts';
import { entryName, isStep } from '../../core/model/step.ts';
import type { Subject } from '../../core/verdict/measure.ts';

/**
 * What else had affected the cluster by `withinMs` after a fault, as a clause. A prediction assumes
 * one fault in a healthy cluster that runs as its files say.
 */
export function interferenceIn(
  { header, events }: History,
  { faultIndex, step }: Subject,
  withinMs: number,
): string | undefined {
  const own = events.of('injected').find((one) => one.index === faultIndex && one.step === step);
  if (own === undefined) return undefined;
  const others = events
    .of('injection')
    .filter(
      ({ index, t, fault, machines }) =>
        index !== faultIndex &&
        t < own.t + withinMs &&
        machines.length > 0 &&
        fault !== 'none' &&
        fault !== 'wait',
    );
  const active = others.find(
    (other) =>
      !isStep(other.fault) &&
      !events
        .of('healed')
        .some((end) => end.index === other.index && end.step === other.step && end.t < own.t),
  );
  if (active !== undefined) return `${nameOf(active)} was also in effect`;
  const checks = events
    .of('redundancy')
    .filter(({ t }) => t < (own.orderedAt ?? own.t - own.uncertaintyMs));
  const isRedundant = [...new Map(checks.map(({ system, full }) => [system, full])).values()].every(
    Boolean,
  );
  const earlier = others.findLast(({ t }) => t < own.t);
  if (earlier !== undefined && !isRedundant)
    return `the cluster had not recovered from ${nameOf(earlier)}`;
  const change = others.find(({ fault, t }) => fault === 'exec' || t >= own.t);
  if (change !== undefined) return `${nameOf(change)} may have changed the cluster`;
  return header.setup?.some(({ fault }) => fault !== 'wait')
    ? 'the setup may have changed the cluster'
    : undefined;
}

const nameOf = ({ fault, index }: EventOf<'injection'>): string =>
  `${entryName(fault, index)} (${fault})`;
