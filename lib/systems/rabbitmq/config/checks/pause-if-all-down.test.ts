import { expect, test } from 'vitest';
import { readRabbitmqFiles } from '../parse.ts';
import { rabbitmqCaveats } from '../warnings.ts';

const OF = 'cluster_partition_handling.pause_if_all_down';
const [NODES, RECOVER] = [`${OF}.nodes.1 = rabbit@a`, `${OF}.recover = autoheal`];

const wordsOf = (file: string, text: string) =>
  rabbitmqCaveats(readRabbitmqFiles(new Map([[file, text]])).settings).map(({ words }) => words);

const conf = (...more: readonly string[]) =>
  wordsOf('rabbitmq.conf', ['cluster_partition_handling = pause_if_all_down', ...more].join('\n'));

test('pause_if_all_down needs a node list and a recovery mode', () => {
  expect(conf()).toEqual([expect.stringMatching(/without .*nodes\.1 and .*recover$/)]);
  expect(conf(RECOVER)).toEqual([expect.stringMatching(/without \S*nodes\.1$/)]);
  expect(conf(NODES)).toEqual([expect.stringMatching(/without \S*recover$/)]);
  expect(conf(NODES, RECOVER)).toEqual([]);
});

test('one Erlang term sets all three', () => {
  const terms = '[{rabbit, [{cluster_partition_handling, {pause_if_all_down, [a], ignore}}]}].';
  expect(wordsOf('advanced.config', terms)).toEqual([]);
});
