import { expect } from 'vitest';
import { consoleReport, fixtureFolder, readScenario } from '../lib/index.ts';
import {
  galeraArbitrated,
  galeraCuts,
  galeraKill,
  galeraNone,
  galeraOneNode,
  galeraPair,
  galeraRolling,
  galeraTransactions,
} from './galera.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'a killed node costs at most its predicted recovery time, and no acknowledged row',
  passes(galeraKill),
);

test(
  'however one node goes away, it costs at most what is predicted, and no row',
  passes(galeraOneNode),
);

test(
  'however nodes are cut off from each other, one component serves, and loses no row',
  passes(galeraCuts),
);

test(
  'nodes that are restarted in turn lose no row, and are never two clusters',
  passes(galeraRolling),
);

test('an arbitrator lets two nodes outlive one of them', passes(galeraArbitrated));

test('two nodes without one do not', fails(galeraPair, ['rto.all']));

test(
  'if the node that is behind returns first, no primary component forms, and the verdict names all three',
  fails(readScenario(fixtureFolder('field/galera-stale-node-returns-first/stale-first.yaml')), [
    'rto.all',
    'nodes-down',
  ]),
  (report) => {
    expect(report.verdict.because).toMatch(/^rto\.all .*galera-1.*galera-2.*galera-3/);
    const text = consoleReport(report, { colour: 'no' });
    for (const node of ['galera-1', 'galera-2', 'galera-3']) {
      expect(text).toMatch(new RegExp(`${node}/mariadb is down since .*\\n +\\| \\S`));
    }
    const lost = report.verdict.judgements.find(({ measure }) => measure.name === 'lost-writes');
    expect(lost?.verdict).toBe('unknown');
  },
);

test('transactions keep their promises when a node dies', passes(galeraTransactions));

test('where nothing is broken, nothing is away and nothing is lost', passes(galeraNone));
