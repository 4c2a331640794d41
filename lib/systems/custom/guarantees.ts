import { UsageError } from '../../core/errors/errors.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import {
  between,
  cuttingPower,
  isolating,
  killing,
  oneMachine,
  pausing,
  rebooting,
  stopping,
  unplugging,
} from '../../scenario/faults/moves.ts';
import type { Survival } from './definition.ts';

const moves = new Map(
  [killing, stopping, pausing, cuttingPower, rebooting, isolating, unplugging].map((move) => {
    const made = move(oneMachine, between(1, 12));
    return [made.kind, made] as const;
  }),
);

/** The product's guarantee: a minority of the machines may fail, by these faults. */
export const promiseOf = (
  topology: () => Topology,
  { workloads, expect, faults = [...moves.keys()] }: Survival,
): ProductPromise => ({
  usual: () => ({ topology: topology(), workloads }),
  moves: faults.map((kind) => {
    const move = moves.get(kind);
    if (move !== undefined) return move;
    throw new UsageError(
      `survives: expected faults of ${[...moves.keys()].join(', ')}, found '${kind}'`,
      { hint: 'Other faults can only be used in hand-written schedules.' },
    );
  }),
  expect,
  without: [],
});
