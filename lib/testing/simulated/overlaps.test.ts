import { expect, test } from 'vitest';
import { seconds } from '../../core/text/duration.ts';
import { unplug } from '../../faults/network/unplug.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { nothingLost } from '../../judge/measures/assertions.ts';
import { at } from '../../model/scenario/schedule.ts';
import { machine } from '../../model/scenario/target.ts';
import { runInMemory } from './run-in-memory.ts';

const faults = {
  'power cut': powerCycle({ offFor: seconds(6) }),
  unplug: unplug({ lasts: seconds(6) }),
};
const longer = { ...faults['power cut'], lastsMs: seconds(20) };

test.for([
  ['power cut', 50],
  ['power cut', 3_000],
  ['unplug', 50],
  ['unplug', 3_000],
] as const)('a %s is proven although a longer power cut begins %d ms later', async ([name, ms]) => {
  const { verdict, history } = await runInMemory({
    schedule: [at(1_000, faults[name], machine(2)), at(1_000 + ms, longer, machine(3))],
    expect: [nothingLost],
  });
  expect(verdict).toMatchObject({ kind: 'pass', gaps: [] });
  // The later fault proves the link between the two machines, which the first one could not.
  expect(history.events.of('healed').map(({ proofs }) => proofs[0]?.observed)).toEqual([
    '6 directions',
    ms > 1_000 ? '8 directions' : '12 directions',
  ]);
});
