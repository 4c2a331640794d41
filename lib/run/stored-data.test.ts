import { describe, expect, test } from 'vitest';
import { crash } from '../faults/process/crash.ts';
import { kill } from '../faults/process/kill.ts';
import { exec } from '../faults/steps/exec.ts';
import { write } from '../faults/steps/write.ts';
import { historyOf } from '../history/event-log.ts';
import { nothingLost, rpo, rto } from '../judge/measures/assertions.ts';
import { measures } from '../judge/measures/index.ts';
import { reportOf } from '../judge/verdict/report.ts';
import { stallsOf } from '../judge/verdict/stalls.ts';
import type { BulkData, Collection } from '../model/cluster/bulk-data.ts';
import { afterPrevious, afterRecovery, at } from '../model/scenario/schedule.ts';
import { type DataModel, ReadSkipped } from '../model/scenario/system.ts';
import { all, named } from '../model/scenario/target.ts';
import { consoleReport } from '../report/run/document.ts';
import { type MemoryRunOptions, runInMemory } from '../testing/simulated/run-in-memory.ts';
import { type ToyRecords, toyStore } from '../testing/simulated/toy-system.ts';

interface Options extends MemoryRunOptions {
  /** Changes the nodes before they are read at the end. */
  readonly damage?: (nodes: ToyRecords) => void;
  readonly bulk?: (toy: BulkData, isAtEnd: () => boolean) => Partial<BulkData>;
}

/** Runs a toy cluster with eight old records. */
async function run({ damage, bulk, system = (toy) => toy, ...options }: Options = {}) {
  const nodes: ToyRecords = new Map([1, 2, 3].map((number) => [`toy-${number}`, new Map()]));
  let isAtEnd = false;
  const { history } = await runInMemory({
    expect: [nothingLost],
    ...options,
    progress: (activity) => {
      if (activity !== 'stopping the load') return;
      isAtEnd = true;
      damage?.(nodes);
    },
    system: (toy, clock) => {
      const store = toyStore(nodes, clock);
      const own = { ...store, ...bulk?.(store, () => isAtEnd) };
      return { ...system(toy, clock), preloadMiB: 2, bulk: own };
    },
  });
  const report = reportOf(history, measures);
  return {
    history,
    ...report.verdict,
    text: consoleReport(report, { colour: 'no', verbose: true }),
  };
}

const loseAll = (nodes: ToyRecords): void => {
  for (const node of nodes.values()) node.clear();
};

const unread =
  (error: Error): NonNullable<Options['bulk']> =>
  (toy, isAtEnd) => ({
    read: (machine, options) => {
      if (machine.name === 'toy-3' && isAtEnd()) throw error;
      return toy.read(machine, options);
    },
  });

/** Takes this many MiB, and refuses so many attempts after that. */
function quota(mib: number, refusals = Number.POSITIVE_INFINITY): NonNullable<Options['bulk']> {
  let refused = 0;
  return (toy) => ({
    open: async (machines) => {
      const writer = await toy.open(machines);
      return {
        ...writer,
        write: async (records) => {
          if (records.some(({ id }) => id >= 4 * mib) && refused++ < refusals)
            throw new Error('database space exceeded');
          await writer.write(records);
        },
      };
    },
  });
}

test.each([
  [{}, 'fail'],
  [{ isCache: true }, 'pass'],
] as const)('a system with %j that forgets all writes gives %s', async (declared, kind) => {
  const { verdict } = await runInMemory({
    expect: [rto.all.atMost(9_000)],
    system: (toy) => {
      const set = { ...(toy.dataModels['set'] as DataModel), readAll: async () => [] };
      return { ...toy, ...declared, dataModels: { set } };
    },
  });
  expect(verdict.kind).toBe(kind);
});

describe('old data', () => {
  test('a pass names the nodes on which it is intact', async () => {
    const { kind, text } = await run();
    expect(kind).toBe('pass');
    expect(text).toContain(
      'All 8 old records in toy are intact, as read through toy-1, toy-2 and toy-3',
    );
  });

  test('a stall of the harness leaves no doubt that it is intact', async () => {
    const { history } = await run();
    const stalled = [...history.events].map((event) =>
      event.type === 'harness' ? { ...event, loopDelayMaxMs: 2_000 } : event,
    );
    const report = reportOf(historyOf(history.header, stalled), measures);
    expect(stallsOf(report.history)).not.toEqual([]);
    expect(report.verdict.judgements.map(({ measure }) => measure.name)).not.toContain(
      'lost-old-data',
    );
  });

  test('no limit allows one missing or changed record', async () => {
    const { kind, because } = await run({
      expect: [rpo.atMost(3_600_000), { measure: 'lost-old-data', atMost: 100 }],
      damage: (nodes) => {
        nodes.get('toy-2')?.delete(7);
        nodes.get('toy-3')?.set(0, nodes.get('toy-3')?.get(1) ?? '');
      },
    });
    expect([kind, because]).toEqual([
      'fail',
      'old data was lost: toy has lost 2 of 8 old records (1 missing on toy-2, 1 changed on toy-3)',
    ]);
  });

  const edited: Options = {
    bulk: () => ({ editedBy: /exit 0/ }),
    setup: [{ step: exec({ command: 'exit 0' }), target: named('toy-1') }],
    damage: loseAll,
  };

  test.each<[string, Options, string, string]>([
    ['a step changes it on purpose', edited, 'pass', 'because a step changes them'],
    [
      'that step reaches one node',
      { ...edited, damage: (nodes) => nodes.get('toy-2')?.clear() },
      'fail',
      '8 missing on toy-2',
    ],
    [
      'the scenario expects it back',
      { ...edited, expect: [{ measure: 'lost-old-data', atMost: 0 }] },
      'fail',
      '8 of 8',
    ],
    [
      'a node cannot be read',
      { bulk: unread(new Error('lags')) },
      'unknown',
      'toy-3 was not read: lags',
    ],
    [
      'a replica is delayed',
      { bulk: unread(new ReadSkipped('1h')) },
      'pass',
      'through toy-1 and toy-2',
    ],
    [
      'the others have lost it',
      { bulk: unread(new Error('lags')), damage: loseAll },
      'fail',
      '8 of 8',
    ],
    [
      'an arbiter has nothing',
      {
        bulk: () => ({ shardOf: (name) => (name === 'toy-3' ? null : undefined) }),
        damage: (nodes) => nodes.get('toy-3')?.clear(),
      },
      'pass',
      'through toy-1 and toy-2',
    ],
    [
      'it is declared as a cache',
      {
        system: (toy) => ({ ...toy, isCache: true }),
        expect: [rto.all.atMost(9_000)],
        damage: loseAll,
      },
      'pass',
      'not checked for losses, because it is a cache',
    ],
    [
      'it was lost, but may not have been old',
      { bulk: () => ({ age: () => Promise.reject(new Error('NOPERM')) }), damage: loseAll },
      'unknown',
      'may not have stored them before the first fault: NOPERM',
    ],
    [
      'it is missing, and may have been evicted',
      { bulk: () => ({ mayEvict: async () => 'no policy is known' }), damage: loseAll },
      'unknown',
      'but no policy is known',
    ],
    [
      'it could have been evicted, and is there',
      { bulk: () => ({ mayEvict: async () => 'no policy is known' }) },
      'pass',
      'All 8 old records',
    ],
    ['one batch fails twice', { bulk: quota(1, 2) }, 'pass', 'All 8 old records'],
    [
      'the server refuses it',
      { bulk: quota(1) },
      'unknown',
      'unknown: toy took only 1 of the 2 MiB of its preloadMiB: database space exceeded',
    ],
  ])('if %s', async (_, options, verdict, words) => {
    const { kind, text } = await run(options);
    expect(text).toContain(words);
    expect(kind).toBe(verdict);
  });

  test.each([
    ['pass', [], undefined],
    ['fail', ['toy-2'], undefined],
    ['fail', ['toy-3'], undefined],
    ['unknown', [], unread(new Error('lags'))],
  ])('shards give %s if %j lose their part', async (verdict, losers, more) => {
    const { kind } = await run({
      bulk: (...args) => ({
        shardOf: (name) => (name === 'toy-3' ? 'b' : 'a'),
        ...more?.(...args),
      }),
      damage: (nodes) => {
        for (const [name, node] of nodes)
          for (const id of node.keys()) if (id < 3 === (name === 'toy-3')) node.delete(id);
        for (const name of losers) nodes.get(name)?.clear();
      },
    });
    expect(kind).toBe(verdict);
  });

  test('a rebuild does not hide its loss', async () => {
    const { kind, because } = await run({
      bulk: (toy) => ({
        read: async function* (machine, options) {
          if (!options.asItIs) yield* toy.read(machine, options);
        },
      }),
      system: (toy) => ({
        ...toy,
        form: async (machines, options) => {
          if (machines[1]) await options.beforeRebuild?.(machines[1], 'from a peer');
          await toy.form(machines, options);
        },
      }),
    });
    expect(kind).toBe('fail');
    expect(because).toContain('before a rebuild (8 missing on toy-2)');
  });
});

describe('a restored dump', () => {
  const orders: Collection = { name: 'orders', count: 5, digest: 'a' };
  const setup = [{ step: exec({ command: 'exit 0', restores: 'toy' }), target: named('toy-1') }];

  test.each([
    ['pass', 'All 5 restored rows in toy are intact', [orders]],
    ['fail', 'orders had 5 rows, and has 5 on toy-1, 0 on toy-2', []],
    ['fail', 'orders has changed on toy-2', [{ ...orders, digest: 'b' }]],
    ['unknown', 'orders has new rows', [{ ...orders, count: 6, digest: 'b' }]],
  ])('gives %s: %s', async (verdict, words, later) => {
    const { kind, text } = await run({
      setup,
      bulk: (_, isAtEnd) => ({
        inventory: async ({ name }) => (isAtEnd() && name === 'toy-2' ? later : [orders]),
      }),
    });
    expect(text).toContain(words);
    expect(kind).toBe(verdict);
  });

  test('without rows is no pass', async () => {
    const { kind } = await run({ setup, bulk: () => ({ inventory: async () => [] }) });
    expect(kind).toBe('unknown');
  });

  test('that is not checked is named', async () => {
    expect((await run({ setup })).text).toContain('The restored rows in toy were not checked');
    const plain = [{ step: exec({ command: 'exit 0' }), target: named('toy-1') }];
    expect((await run({ setup: plain, deployment: {} })).text).toContain('no step has `restores`');
  });
});

describe('a write step', () => {
  const step = write({ on: 'toy', mib: 20 });
  const away = (downFor: number) =>
    at(1_000, kill({ downFor }), named('toy-3'), { until: 'written' });
  const schedule = [away(300_000), afterPrevious(step, all())];

  test.each([afterPrevious(step, all()), at(0, step, all())])(
    'runs within its fault, and the nodes that are up trim their logs',
    async (entry) => {
      const trimmed: string[] = [];
      const { kind, text, history } = await run({
        schedule: [away(300_000), entry],
        expect: [nothingLost, rto.all.atMost(0), { measure: 'rejoin', atMost: 1_000 }],
        bulk: () => ({ trimLog: async ({ name }) => void trimmed.push(name) }),
      });
      expect(kind, text).toBe('pass');
      expect(history.events.of('injected').map(({ index }) => index)).toEqual([0, 1]);
      expect(history.events.of('healed').map(({ index }) => index)).toEqual([1, 0]);
      expect(history.events.endMs).toBeLessThan(60_000);
      expect(trimmed).toEqual(['toy-1', 'toy-2']);
      expect(text).toMatch(
        /toy-3 missed a write of 20 MiB, and rejoined in .*\. Meanwhile, (\d+) of \1 /,
      );
      expect(text).toContain('All 80 records of write steps in toy are intact');
    },
  );

  const damage = (nodes: ToyRecords) => nodes.get('toy-3')?.delete(50);
  const unheld = at(0, kill({ downFor: 2_000 }), named('toy-3'));

  test.each<[string, Options, string]>([
    ['unknown', { schedule: schedule.with(0, away(1_000)) }, 'toy-3 did not miss it all'],
    ['unknown', { schedule: [unheld, at(1_000, step, all())] }, 'Give the fault `until: written`'],
    [
      'unknown',
      { bulk: () => ({ trimLog: () => Promise.reject(new Error('denied')) }) },
      'toy-1: denied',
    ],
    ['fail', { bulk: quota(5) }, 'only 3 of 20 MiB were acknowledged: database space exceeded'],
    ['fail', { damage }, 'toy has lost 1 of 80 records of write steps (1 missing on toy-3)'],
    ['fail', { damage, expect: [rpo.atMost(50)] }, 'rpo is 100 ms'],
    ['pass', { damage, expect: [rpo.atMost(1_000)] }, '1 acknowledged write went missing'],
  ])('gives %s (%#)', async (verdict, options, words) => {
    const { kind, text } = await run({ schedule, ...options });
    expect(text).toContain(words);
    expect(kind).toBe(verdict);
  });

  test('adds only its own length to the RTO if it holds clients up', async () => {
    let batches = 0;
    const { judgements } = await run({
      schedule: [away(300_000), afterPrevious(write({ on: 'toy', mib: 60 }), all())],
      expect: [rto.all.atMost(2_000)],
      bulk: (toy) => ({
        open: async (machines) => {
          const writer = await toy.open(machines);
          return { ...writer, write: (records) => writer.write(records).finally(() => batches++) };
        },
      }),
      system: (toy) => {
        const model = toy.dataModels['set'] ?? expect.unreachable();
        const busy = { type: 'fail', error: { code: 'BUSY', message: 'not now' } } as const;
        const open: typeof model.open = (...args) => {
          const client = model.open(...args);
          return { ...client, invoke: async (one) => (batches === 55 ? busy : client.invoke(one)) };
        };
        return { ...toy, dataModels: { set: { ...model, open } } };
      },
    });
    expect(judgements.map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
    expect(judgements[0]?.finding.outages).toHaveLength(1);
  });

  test.each([
    ['expected a write step after', [away(1)]],
    ["cannot follow 'after recovery'", [away(1), afterRecovery(step, all())]],
    ['a fault that lasts', schedule.with(0, { ...away(1), fault: crash({ lasts: 1 }) })],
    ["can fill (toy), found 'db'", [at(0, write({ on: 'db', mib: 1 }), all())]],
    ['only in `setup`', [at(0, exec({ command: 'exit 0', restores: 'toy' }), all())]],
  ])('is refused: %s', async (words, wrong) => {
    await expect(run({ schedule: wrong })).rejects.toThrow(words);
  });
});
