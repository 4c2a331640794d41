import { configTexts } from '../../configuration/text/read.ts';
import { type Costs, costOfLeader } from '../../core/product/loss.ts';
import { lastOf } from '../../core/product/parsed-setting.ts';
import type { ProductDefinition } from './definition.ts';
import { readLines } from './parse.ts';

/** Predicts the outage after the loss of the primary. A graceful shutdown may cause none. */
export const costOfPrimary =
  (failover: NonNullable<ProductDefinition['failover']>): Costs['of'] =>
  (loss, { topology, layers }) => {
    if (loss.role === 'replica') return undefined;
    const hasFiles = topology.machines.some(({ services }) =>
      services.some(({ config }) => config !== undefined),
    );
    const settings = (hasFiles ? [layers()].flat() : []).flatMap(
      (folder) => readLines(configTexts(folder)).settings,
    );
    const { knob, minMs, maxMs } = failover((name) => lastOf(settings, name)?.value);
    const least = loss.how === 'leaves' ? 0 : minMs;
    const parts = [{ part: 'decided', knob, minMs: least, maxMs } as const];
    return costOfLeader('the primary', loss, { minMs: least, maxMs, parts });
  };
