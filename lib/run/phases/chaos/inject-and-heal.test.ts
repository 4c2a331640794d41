import { expect, test } from 'vitest';
import { at } from '../../../core/model/schedule.ts';
import { machine } from '../../../core/model/target.ts';
import { runInMemory } from '../../../platforms/simulated/run-in-memory.ts';
import { unplug } from '../../../scenario/faults/network/unplug.ts';
import { kill } from '../../../scenario/faults/process/kill.ts';

test.for([
  ['a network fault', unplug({ lasts: 1_000 }), ['toy-3']],
  ['no fault of a process', kill({ downFor: 1_000 }), []],
] as const)('a machine without services is the target of %s', async ([, fault, targets]) => {
  const { history } = await runInMemory({
    schedule: [at(0, fault, machine(3))],
    system: (toy) => ({
      ...toy,
      form: async (machines, options) => {
        await toy.form(machines, options);
        Object.assign(machines[2] ?? {}, { services: [] });
      },
    }),
  });
  expect(history.events.of('injection').map(({ machines }) => machines)).toEqual([targets]);
});
