import { sum } from '../../../../core/lists.ts';
import type { MicroOp, Transaction } from '../transaction.ts';

/** The operations of a model transaction, and the outcome that its client sees. */
export interface Program {
  readonly ops: readonly { readonly f: 'append' | 'r'; readonly key: number }[];
  readonly fate: 'ok' | 'fail' | 'info, committed' | 'info, aborted';
}

export type Isolation = 'serializable' | 'snapshot-isolation' | 'read-committed';

interface Running {
  readonly id: number;
  readonly clientIndex: number;
  readonly program: Program;
  readonly invokedAt: number;
  readonly snapshot: ReadonlyMap<number, readonly number[]>;
  readonly ops: MicroOp[];
}

/**
 * Runs programs on a model store that provides its isolation level by construction. For tests. The
 * programs are distributed among the clients, and `schedule` picks the client that runs the next
 * operation.
 *
 * Serializable uses strict two-phase locking. Snapshot isolation reads from a snapshot taken at the
 * start, and the first updater wins. Read committed locks only appends. A transaction aborts
 * instead of waiting for a lock.
 */
export function runModel(
  programs: readonly Program[],
  schedule: readonly number[],
  isolation: Isolation,
  clients = 3,
): readonly Transaction[] {
  const committed = new Map<number, readonly number[]>();
  const running: (Running | undefined)[] = Array.from({ length: clients });
  const history: Transaction[] = [];
  let begun = 0;
  let now = 0;
  const moves = sum(programs, ({ ops }) => ops.length + 2) * (clients + 1);
  for (let move = 0; move < moves; move++) {
    now++;
    step(((schedule[move % Math.max(1, schedule.length)] ?? 0) + move) % clients);
  }
  return history;

  function step(client: number) {
    const mine = running[client];
    const program = programs[begun];
    if (mine !== undefined) advance(mine);
    else if (program !== undefined) {
      const snapshot = new Map(committed);
      running[client] = {
        id: begun++,
        clientIndex: client,
        program,
        invokedAt: now,
        snapshot,
        ops: [],
      };
    }
  }

  function advance(mine: Running) {
    const next = mine.program.ops[mine.ops.length];
    if (next === undefined) settle(mine, commits(mine.program));
    else if (isHeldBack(mine, next)) settle(mine, false);
    else if (next.f === 'r') mine.ops.push({ ...next, f: 'r', value: visible(mine, next.key) });
    else mine.ops.push({ ...next, f: 'append', value: now });
  }

  function visible({ ops, snapshot }: Running, key: number): readonly number[] {
    const source = isolation === 'snapshot-isolation' ? snapshot : committed;
    const own = ops.filter((op) => op.f === 'append' && op.key === key);
    return [...(source.get(key) ?? []), ...own.map(({ value }) => value as number)];
  }

  function isHeldBack(mine: Running, { f, key }: Program['ops'][number]): boolean {
    const conflicts = (op: MicroOp) =>
      op.key === key &&
      (op.f === 'append' || f === 'append') &&
      ((op.f === 'append' && f === 'append') || isolation === 'serializable');
    const others = running.filter((other) => other !== undefined && other !== mine);
    const isStale =
      isolation === 'snapshot-isolation' &&
      f === 'append' &&
      mine.snapshot.get(key) !== committed.get(key);
    return isStale || others.some((other) => other?.ops.some(conflicts));
  }

  function settle({ id, clientIndex, program, invokedAt, ops }: Running, isCommitted: boolean) {
    running[clientIndex] = undefined;
    const outcome = outcomeOf(program, isCommitted);
    for (const { f, key, value } of isCommitted ? ops : []) {
      if (f === 'append') committed.set(key, [...(committed.get(key) ?? []), value as number]);
    }
    const reported = ops.map((op) =>
      op.f === 'r' && outcome !== 'ok' ? { ...op, value: undefined } : op,
    );
    const settledAt = outcome === 'info' ? Number.POSITIVE_INFINITY : now;
    history.push({ id, clientIndex, invokedAt, settledAt, outcome, ops: reported });
  }
}

const commits = ({ fate }: Program): boolean => fate === 'ok' || fate === 'info, committed';

function outcomeOf({ fate }: Program, isCommitted: boolean): Transaction['outcome'] {
  if (fate.startsWith('info')) return 'info';
  return isCommitted ? 'ok' : 'fail';
}
