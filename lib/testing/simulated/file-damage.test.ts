import { describe, expect, test } from 'vitest';
import { seconds } from '../../core/text/duration.ts';
import { fileDamage, fileDamageFault } from '../../faults/disk/file-damage.ts';
import { reboot } from '../../faults/power/reboot.ts';
import { pause } from '../../faults/process/pause.ts';
import { rto } from '../../judge/measures/assertions.ts';
import { measures } from '../../judge/measures/index.ts';
import { downNodesIn } from '../../judge/verdict/down-nodes.ts';
import { reportOf } from '../../judge/verdict/report.ts';
import { at } from '../../model/scenario/schedule.ts';
import type { System } from '../../model/scenario/system.ts';
import { machine } from '../../model/scenario/target.ts';
import { runNotes } from '../../report/facts/faults.ts';
import { consoleReport } from '../../report/run/document.ts';
import { type MemoryRunOptions, runInMemory } from './run-in-memory.ts';
import type { ToySettings } from './toy-cluster.ts';

type Options = Parameters<typeof fileDamage>[0];

/** Damages a file of the primary. No assertion is about data. */
async function run(
  reaction: ToySettings['damage'],
  fault: Partial<Options> = {},
  more: MemoryRunOptions = {},
) {
  const damage = fileDamage({ damage: 'flipped-bits', offFor: seconds(5), ...fault });
  const { history, verdict } = await runInMemory({
    schedule: [at(seconds(1), damage, machine(1))],
    expect: [rto.all.atMost(seconds(60))],
    timing: { recoverWithinMs: seconds(10) },
    dials: { damage: reaction },
    ...more,
  });
  return {
    verdict,
    history,
    failures: verdict.judgements.flatMap((one) => (one.verdict === 'fail' ? one.measure.name : [])),
    notes: runNotes(history).join('\n'),
    proof: history.events.of('injected')[0]?.proofs.at(-1),
    text: () => consoleReport(reportOf(history, measures), { colour: 'no' }),
  };
}

describe.each([
  ['a built-in cluster', {}],
  ["a user's deployment", { deployment: {} }],
])('in %s', (_, platform) => {
  test('a node that repairs itself passes', async () => {
    const { verdict, text } = await run('repairs', {}, platform);
    expect(verdict.kind).toBe('pass');
    expect(text()).toContain('toy-1 is back in service after the damage to /data/elements');
  });

  test.each([
    ['exits', 'it had exited with code 1 (fatal: bad file format)'],
    ['hangs', 'it was running but did not respond'],
  ] as const)('a node that %s is rejected, and the run passes', async (reaction, how) => {
    const { verdict, notes } = await run(reaction, {}, platform);
    expect(verdict).toMatchObject({ kind: 'pass', gaps: [] });
    expect(notes).toContain(
      `toy-1/toyd was rejected after the damage to /data/elements, which is allowed: ${how}`,
    );
  });

  test.each([
    ['flipped-bits', 'phantoms'],
    ['cut-off-end', 'lost-writes'],
    ['older-copy', 'divergence'],
  ] as const)('a node that serves its data with %s fails on %s', async (damage, measure) => {
    expect((await run('serves', { damage }, platform)).failures).toContain(measure);
  });

  test('a node that spreads its older copy fails, although all nodes agree', async () => {
    const { failures } = await run('spreads', { damage: 'older-copy' }, platform);
    expect(failures).toEqual(['lost-writes']);
  });

  test('another node that goes down fails the run', async () => {
    const { verdict, failures } = await run('poisons', {}, platform);
    expect(failures).toEqual(['nodes-down']);
    expect(verdict.because).toContain('toy-2/toyd');
  });

  test('a rejected node does not excuse a loss on the others', async () => {
    const dials = { damage: 'exits', replicas: 'skips' } as const;
    expect((await run('exits', {}, { ...platform, dials })).failures).toContain('lost-writes');
  });

  test('a rejected node does not excuse clients that are not served', async () => {
    const dials = { damage: 'exits', recovery: 'never' } as const;
    expect((await run('exits', {}, { ...platform, dials })).verdict.kind).toBe('fail');
  });

  test('a node whose file was not damaged is not rejected', async () => {
    const more = { ...platform, dials: { restarts: 'exits' } } as const;
    const { verdict, history } = await run('exits', { file: '/data/none' }, more);
    expect([verdict.kind, downNodesIn(history).length]).toEqual(['unknown', 1]);
  });

  test('a node that exits when its damaged data is read is rejected', async () => {
    const system = withRead((node) => node.services[0]?.kill());
    const { verdict, notes } = await run('serves', {}, { ...platform, system });
    expect(verdict.kind).toBe('pass');
    expect(notes).toContain('toy-1/toyd was rejected');
  });

  test.each([
    ['after its repair', 'repairs', 20],
    ['before it has started', 'hangs', 8],
  ] as const)('a node that stays down after a reboot %s is unknown', async (_, damage, second) => {
    const schedule = [
      at(seconds(1), fileDamage({ damage: 'flipped-bits', offFor: seconds(5) }), machine(1)),
      at(seconds(second), reboot({ offFor: seconds(1) }), machine(1)),
    ];
    const dials = { damage, restarts: 'exits' } as const;
    const { verdict } = await run(damage, {}, { ...platform, schedule, dials });
    expect([verdict.kind, verdict.gaps.map(({ code }) => code)]).toEqual([
      'unknown',
      ['unclear-rejection'],
    ]);
    expect(verdict.because).toContain('or because of fault 2 (reboot)');
  });

  test('a fault on another machine leaves an earlier rejection clear', async () => {
    const schedule = [
      at(seconds(1), fileDamage({ damage: 'flipped-bits', offFor: seconds(5) }), machine(1)),
      at(seconds(20), pause({ lasts: 200 }), machine(3)),
    ];
    expect((await run('exits', {}, { ...platform, schedule })).verdict.kind).toBe('pass');
  });

  test('a node that stays in its cluster, and cannot be read, is unknown', async () => {
    const system = withRead(() => Promise.reject(new Error('bad page')));
    const { verdict } = await run('repairs', {}, { ...platform, system });
    expect(verdict.kind).toBe('unknown');
    expect(verdict.because).toContain('no final read of toy-1 (live): bad page');
  });
});

/** Does something before each final read of toy-1. */
const withRead =
  (before: (node: Parameters<System['watch']>[0]) => Promise<void> | undefined) =>
  (toy: System): System => {
    const { set } = toy.dataModels;
    if (set?.readAll === undefined) return toy;
    const { readAll } = set;
    const read: typeof readAll = async (node) => {
      if (node.name === 'toy-1') await before(node);
      return readAll(node);
    };
    return { ...toy, dataModels: { set: { ...set, readAll: read } } };
  };

test.each([
  ['was never sent', 1e9, 'for example 1000000000 in reads under load'],
  ['is no number', Number.NaN, 'a read returned an element that is no number'],
])('a read under load with an element that %s fails', async (_, element, note) => {
  const system = (toy: System): System => {
    const { set } = toy.dataModels;
    if (set === undefined) return toy;
    const open: typeof set.open = (...all) => {
      const client = set.open(...all);
      const invoke: typeof client.invoke = async (one) => ({
        ...(await client.invoke(one)),
        ...(one.f === 'read' && { value: [element] }),
      });
      return { ...client, invoke };
    };
    return { ...toy, dataModels: { set: { ...set, open } } };
  };
  const { verdict } = await run('repairs', {}, { system });
  expect(verdict.decisive).toMatchObject({ measure: { name: 'phantoms' }, finding: { note } });
});

test('a node that no restart policy starts after the boot was not rejected', async () => {
  const { failures } = await run('exits', {}, { deployment: { restart: 'no' } });
  expect(failures).toEqual(['nodes-down']);
});

test('a limit on the return of redundancy does not apply if a node is rejected', async () => {
  const limits = [rto.all.atMost(seconds(60)), rto.redundancy.atMost(seconds(8))];
  const { verdict } = await run('exits', {}, { expect: limits });
  expect(verdict.kind).toBe('pass');
  expect(verdict.notApplicable?.map(({ measure }) => measure.name)).toEqual(['rto.redundancy']);
});

test.each(['flipped-bits', 'cut-off-end'] as const)('the seed decides the %s', async (damage) => {
  const statementFor = async (seed: number) =>
    (await run('repairs', { damage }, { seed })).proof?.statement;
  expect(await statementFor(1)).toBe(await statementFor(1));
  expect(await statementFor(1)).not.toBe(await statementFor(2));
});

test.each([
  [{ file: '**/*.db' }, 'no file matches **/*.db; its data files: /data/elements', 'Set `file`'],
  [{ damage: 'older-copy', file: '/data/v*' }, 'earlier differs from its file', 'Raise `ageMs`'],
] as const)('%o is unknown, with a remedy', async (fault, reason, remedy) => {
  const { verdict, text } = await run('repairs', fault);
  expect(verdict.kind).toBe('unknown');
  expect(verdict.because).toContain(reason);
  expect(text()).toContain(remedy);
});

test.each(['flipped-bits', 'cut-off-end'] as const)(
  '%s that did not reach the file is not proven',
  async (damage) => {
    const { verdict, proof } = await run('repairs', { damage, file: '/data/version' });
    expect([verdict.kind, proof?.holds]).toEqual(['unknown', false]);
  },
);

test.each([
  [{ file: 'elements' }, "expected a path or a glob that begins with '/' or '**/'"],
  [{ ageMs: 1 }, 'only the damage older-copy has an age'],
])('%o is refused', (fault, message) => {
  expect(() => fileDamageFault.bind({ damage: 'cut-off-end', ...fault })).toThrow(message);
});
