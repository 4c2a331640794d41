import { expect, test } from 'vitest';
import { known, literalReport } from '../testing/literal-report.ts';
import { deafSentences } from './deaf-services.ts';

const of = (machine: string, ms: number) => ({
  ...known(ms),
  subject: { system: 'nova-compute', machine },
});

test('the summary names only the processes that were deaf, longest first', () => {
  const deaf = [of('a', 0), of('b', 4_000), of('c', 61_000)];
  expect(deafSentences(literalReport({ findings: { deaf } }))).toEqual([
    'nova-compute on c (61.00 s), nova-compute on b (4.00 s) stopped answering RPC pings',
  ]);
  expect(deafSentences(literalReport({ findings: { deaf: [of('a', 0)] } }))).toEqual([]);
});
