import { sum } from '../../core/lists.ts';
import { formatMs } from '../../core/text/duration.ts';

/** A read of all accounts in one transaction. */
export interface BankRead {
  /** Unique across reads and final reads. Evidence refers to a read by this id. */
  readonly id: number;
  /** ms on one monotonic clock. */
  readonly settledAt: number;
  readonly machine?: string;
  /** Indexed by account, from 0. Undefined if the read got no response; such a read is ignored. */
  readonly balances: readonly number[] | undefined;
}

export interface BankHistory {
  /** The number of accounts. They are numbered from 0. */
  readonly accounts: number;
  /** The sum of all balances. Transfers must not change it. */
  readonly total: number;
  readonly reads: readonly BankRead[];
  /** One read from each node, after all transfers have ended. */
  readonly finalReads: readonly BankRead[];
  readonly negativeAllowed: boolean;
}

/** A read, with the details of its error. */
type InvalidRead<Detail> = Pick<BankRead, 'id' | 'settledAt' | 'machine'> & Detail;

interface Finding<Kind extends string, Detail> {
  readonly kind: Kind;
  /** Every read that shows this error, in time order. Their ids are the evidence. */
  readonly reads: readonly InvalidRead<Detail>[];
  readonly explanation: string;
}

export type WrongTotal = Finding<'wrong-total', { total: number; offBy: number }>;
export type NegativeBalance = Finding<
  'negative-balance',
  { overdrawn: readonly { readonly account: number; readonly balance: number }[] }
>;
export type WrongAccounts = Finding<
  'missing-account' | 'unknown-account',
  { accounts: readonly number[] }
>;
export type BankFinding = WrongTotal | NegativeBalance | WrongAccounts;

export interface BankResult {
  /** `unknown`: no read shows an error, but a node's final read is missing. */
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  /** At most one finding of each kind. */
  readonly findings: readonly BankFinding[];
  /** The number of reads that got a response, including final reads. */
  readonly answered: number;
  readonly explanation: string;
}

type CompletedRead = BankRead & { readonly balances: readonly number[] };

/**
 * Checks that every read shows the correct total. Under snapshot isolation and stronger levels,
 * transfers never change the total.
 *
 * The kinds of error are those of `jepsen.tests.bank` (check-op), but every kind that a read shows
 * is reported. The total is checked only if the read returned exactly the known accounts.
 */
export function checkBank(history: BankHistory): BankResult {
  const answers = [...history.reads, ...history.finalReads].filter(isCompleted).sort(byTime);
  const findings = [
    wrongTotals(history, answers),
    negativeBalances(history, answers),
    missingAccounts(history, answers),
    unknownAccounts(history, answers),
  ].filter((finding) => finding !== undefined);
  const finals = history.finalReads.toSorted(byTime);
  const unread = finals.filter((read) => !isCompleted(read));
  const isSettled = finals.length > 0 && unread.length === 0;
  return {
    verdict: findings.length > 0 ? 'invalid' : isSettled ? 'valid' : 'unknown',
    findings,
    answered: answers.length,
    explanation: [
      ...findings.map(({ explanation }) => explanation),
      ...(findings.length === 0 ? [`No errors in ${answers.length} reads.`] : []),
      ...(isSettled ? [] : [describeMissingReads(unread)]),
    ].join(' '),
  };
}

const isCompleted = (read: BankRead): read is CompletedRead => read.balances !== undefined;

const byTime = (one: BankRead, other: BankRead): number =>
  one.settledAt - other.settledAt || one.id - other.id;

function wrongTotals(
  history: BankHistory,
  answers: readonly CompletedRead[],
): WrongTotal | undefined {
  const reads = answers.flatMap((answer) => {
    const total = totalOf(history, answer);
    if (total === undefined || total === history.total) return [];
    return [{ ...readReference(answer), total, offBy: total - history.total }];
  });
  const totals = reads.map(({ total }) => total);
  const [low, high] = [minOf(totals), -minOf(totals.map((total) => -total))];
  const range = low === high ? `always ${low}` : `from ${low} to ${high}`;
  return finding('wrong-total', reads, answers, {
    shown: `The total was not ${history.total} (${range})`,
    detail: ({ total, offBy }) => `${total}, ${Math.abs(offBy)} too ${offBy < 0 ? 'low' : 'high'}`,
  });
}

function negativeBalances(
  { negativeAllowed }: BankHistory,
  answers: readonly CompletedRead[],
): NegativeBalance | undefined {
  if (negativeAllowed) return undefined;
  const reads = answers
    .map((answer) => ({ ...readReference(answer), overdrawn: overdrawnIn(answer) }))
    .filter(({ overdrawn }) => overdrawn.length > 0);
  return finding('negative-balance', reads, answers, {
    shown: 'A balance was negative',
    detail: ({ overdrawn }) =>
      overdrawn.map(({ account, balance }) => `account ${account} at ${balance}`).join(', '),
  });
}

const overdrawnIn = ({ balances }: CompletedRead) =>
  balances.map((balance, account) => ({ account, balance })).filter(({ balance }) => balance < 0);

function missingAccounts({ accounts }: BankHistory, answers: readonly CompletedRead[]) {
  const missing = ({ balances }: CompletedRead) =>
    accountNumbers(accounts).filter((account) => !Number.isFinite(balances[account]));
  return wrongAccounts('missing-account', answers, missing);
}

function unknownAccounts({ accounts }: BankHistory, answers: readonly CompletedRead[]) {
  const unknown = ({ balances }: CompletedRead) => accountNumbers(balances.length).slice(accounts);
  return wrongAccounts('unknown-account', answers, unknown);
}

function wrongAccounts(
  kind: WrongAccounts['kind'],
  answers: readonly CompletedRead[],
  wrong: (answer: CompletedRead) => readonly number[],
): WrongAccounts | undefined {
  const reads = answers
    .map((answer) => ({ ...readReference(answer), accounts: wrong(answer) }))
    .filter(({ accounts }) => accounts.length > 0);
  return finding(kind, reads, answers, {
    shown: kind === 'missing-account' ? 'Accounts were missing' : 'Unknown accounts appeared',
    detail: ({ accounts }) => `account ${accounts.join(', ')}`,
  });
}

interface Wording<Detail> {
  readonly shown: string;
  readonly detail: (read: InvalidRead<Detail>) => string;
}

/** Builds a finding, or returns undefined if `reads` is empty. `reads` must be in time order. */
function finding<Kind extends string, Detail>(
  kind: Kind,
  reads: readonly InvalidRead<Detail>[],
  { length }: readonly CompletedRead[],
  { shown, detail }: Wording<Detail>,
): Finding<Kind, Detail> | undefined {
  const [first, last] = [reads[0], reads.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const name = ({ id, machine }: InvalidRead<Detail>) =>
    machine === undefined ? `read ${id}` : `read ${id} on ${machine}`;
  const place = (read: InvalidRead<Detail>) =>
    `at ${formatMs(read.settledAt)} (${name(read)}: ${detail(read)})`;
  const times = first === last ? place(first) : `first ${place(first)}, last ${place(last)}`;
  return {
    kind,
    reads,
    explanation: `${shown} in ${reads.length} of ${length} reads: ${times}.`,
  };
}

const readReference = ({ id, settledAt, machine }: BankRead) =>
  machine === undefined ? { id, settledAt } : { id, settledAt, machine };

/** The sum of all balances. Undefined if an account is missing or an unknown account appears. */
function totalOf({ accounts }: BankHistory, { balances }: BankRead): number | undefined {
  if (balances?.length !== accounts) return undefined;
  const known = balances.filter((balance) => Number.isFinite(balance));
  return known.length === accounts ? sum(known) : undefined;
}

function describeMissingReads(unread: readonly BankRead[]): string {
  if (unread.length === 0) return 'There is no final read.';
  const names = unread.map(({ id, machine }) => machine ?? `read ${id}`);
  return `No final read of ${names.join(', ')}.`;
}

const accountNumbers = (count: number): readonly number[] => [...Array(count).keys()];

/** Avoids `Math.min(...values)`: a history can exceed V8's limit on the number of arguments. */
const minOf = (values: readonly number[]): number =>
  values.reduce((low, value) => Math.min(low, value), Number.POSITIVE_INFINITY);
