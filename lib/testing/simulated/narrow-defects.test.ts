import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../core/async/random.ts';
import { powerCycle } from '../../faults/power/power-cycle.ts';
import { kill } from '../../faults/process/kill.ts';
import { at, type Injection } from '../../model/scenario/schedule.ts';
import { all, named, role, some } from '../../model/scenario/target.ts';
import { type DefectName, narrowDefects } from './narrow-defects.ts';
import { runInMemory } from './run-in-memory.ts';

const exactly = { jitterMs: 0 };
const first = at(0, kill({ downFor: 4_000 }), role('primary'), exactly);
const faults = { crash: kill({ downFor: 2_000 }), 'power cut': powerCycle({ offFor: 2_000 }) };
const targets = [named('toy-1'), named('toy-2'), named('toy-3'), some(2), all()];
/** A power cut first probes the network. */
const PROBE_MS = 90;
const timing = { recoverWithinMs: 20_000 };

/** The line that the node logs before the window, and a delay that is within it with every seed. */
const aims: Record<DefectName, readonly [line: string, delayMs: number]> = {
  'index-before-apply': ['replaying the log', 350],
  'joiner-waits-forever': ['took the backup lock', 100],
  'directory-not-synced': ['renamed snapshot.tmp', 100],
  'vote-not-saved': ['granted its vote', 100],
  'early-acknowledgement': ['became primary', 200],
};

async function outcomeOf(defect: DefectName | 'none', schedule: readonly Injection[], seed = 1) {
  const { verdict } = await runInMemory({ defect, schedule, seed, timing });
  const failed = verdict.judgements.filter((judgement) => judgement.verdict === 'fail');
  return [verdict.kind, ...new Set(failed.map(({ measure }) => measure.name))];
}

describe.each(narrowDefects)('$name', ({ name, fault, measures }) => {
  const aimed = async ({ lateMs = 0, second = faults[fault] } = {}) => {
    const { events } = (await runInMemory({ defect: 'none', schedule: [first] })).history;
    const startedAt = events.of('injected')[0]?.t ?? Number.NaN;
    const [text, delayMs] = aims[name];
    const log = events.of('log').find(({ t, line }) => t > startedAt && line.includes(text));
    if (log === undefined) throw new Error(`no node logged '${text}'`);
    const leadMs = second.kind === 'power-cycle' ? PROBE_MS : 0;
    return [
      first,
      at(log.t - startedAt + delayMs + lateMs - leadMs, second, named(log.machine), exactly),
    ];
  };

  test(`a ${fault} in the window fails on ${measures}, and passes without the defect`, async () => {
    const schedule = await aimed();
    expect(await outcomeOf(name, schedule)).toEqual(['fail', ...measures]);
    expect(await outcomeOf('none', schedule)).toEqual(['pass']);
  });

  test.each([-300, 300])('the same fault passes if it is moved by %i ms', async (lateMs) => {
    expect(await outcomeOf(name, await aimed({ lateMs }))).toEqual(['pass']);
  });

  test('a power cut is a crash, but a kill is no power cut', async () => {
    const second = faults[fault === 'crash' ? 'power cut' : 'crash'];
    const expected = fault === 'crash' ? ['fail', ...measures] : ['pass'];
    expect(await outcomeOf(name, await aimed({ second }))).toEqual(expected);
  });
});

test.each(Array.from({ length: 12 }, (_, index) => index + 1))(
  'without a defect, the cluster survives crashes of any nodes at any moment (seed %i)',
  async (seed) => {
    const random = seededRandom(seed, 'crashes');
    let dueMs = 0;
    const schedule = Array.from({ length: 4 }, (_, index) => {
      const ms = 100 + 2_000 * random.next();
      const fault = random.pick([kill({ downFor: ms }), powerCycle({ offFor: ms })]);
      const entry = at(dueMs, fault, index === 0 ? role('primary') : random.pick(targets), exactly);
      dueMs += ms + 500 + 5_000 * random.next();
      return entry;
    });
    expect(await outcomeOf('none', schedule, seed)).toEqual(['pass']);
  },
);
