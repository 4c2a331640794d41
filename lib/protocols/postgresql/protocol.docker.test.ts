import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { initIn } from '../../cli/testing/init-project.ts';
import { protocolProject, runIn } from '../../cli/testing/protocol-project.ts';

const nodes = ['pg1', 'pg2'];
const certificateFor = [...nodes, 'pgpool'];
const found = { protocol: 'postgresql', nodes, user: 'postgres', password: '$POSTGRES_PASSWORD' };
const load = { on: 'pg', ratePerSecond: 20, clients: 2 };

function run(cwd: string, compose: object, scenario: object): ReturnType<typeof runIn> {
  writeFileSync(
    join(cwd, 'test.yaml'),
    stringify({ name: 'test', title: 'A control', topology: { compose }, ...scenario }),
  );
  return runIn(cwd, 'test.yaml');
}

const judged = ({ verdict }: Awaited<ReturnType<typeof runIn>>): readonly string[] => [
  ...new Set(verdict.judgements.map((one) => `${one.measure.name} ${one.verdict}`)),
];

test.for([
  [
    'pgbouncer',
    'host',
    { through: 'pgbouncer:6432', database: '$POSTGRES_DB' },
    ['proxies/sidecars.yaml'],
  ],
  ['pgpool', 'hostssl', { through: 'pgpool:9999', tls: { ca: 'certs/ca.pem' } }, []],
] as const)(
  'init finds the cluster behind %s, and a power cut of all machines loses nothing',
  async ([proxy, CLIENTS, settings, more]) => {
    const cwd = await protocolProject('postgresql', { certificateFor, env: { CLIENTS } });
    copyFileSync(join(cwd, 'proxies', `${proxy}.yaml`), join(cwd, 'compose.override.yaml'));
    const { topology, text, output } = await initIn(
      cwd,
      'compose.yaml',
      'compose.override.yaml',
      ...more,
    );
    expect(topology.systems, output).toEqual({ pg: { ...found, ...settings } });
    expect(text).not.toContain('TODO');

    const measures = [
      'lost-writes',
      'phantoms',
      'divergence',
      'stale-reads',
      'bank-errors',
      'transaction-anomalies',
    ];
    // After its boot, Pgpool drops the level SERIALIZABLE until it has found the primary (docs/reference/known-defects.md#pgpool-drops-serializable).
    const isolation = proxy === 'pgpool' ? 'snapshot-isolation' : 'serializable';
    const result = await run(cwd, topology, {
      workloads: [
        { set: { ...load, readEvery: 5 } },
        { bank: load },
        { 'list-append': { ...load, isolation } },
      ],
      schedule: [{ at: '2s', fault: { 'power-cycle': { offFor: '2s' } }, target: 'all' }],
      expect: measures.map((measure) => ({ measure, atMost: 0 })),
    });
    expect(judged(result), result.output).toEqual(
      expect.arrayContaining(measures.map((one) => `${one} pass`)),
    );
    expect(result.status, result.output).toBe(0);
  },
);

test('an asynchronous standby that repmgr promotes lacks acknowledged writes', async () => {
  const env = { CLIENTS: 'hostssl', FAILOVER: 'automatic' };
  const cwd = await protocolProject('postgresql', { certificateFor, env });
  const pg = { ...found, tls: { ca: 'certs/ca.pem' } };
  const target = { named: ['pg1'] };
  const stopSending = 'kill -STOP $(psql -Atc "SELECT pid FROM pg_stat_replication")';
  const partition = { lasts: '120s', clients: 'with-others' };
  const result = await run(
    cwd,
    { files: ['compose.yaml'], systems: { pg } },
    {
      workloads: [{ set: load }],
      schedule: [
        { at: '1s', step: { exec: { command: stopSending } }, target },
        { at: '2s after previous', fault: { partition }, until: 'served', target },
        { at: 'after previous', step: { wait: { until: 'primary' } }, target },
      ],
      timing: { recoverWithinMs: '5s' },
      expect: ['nothing-lost', 'two-primaries.never'],
    },
  );
  expect(judged(result), result.output).toEqual(
    expect.arrayContaining(['lost-writes fail', 'two-primaries fail']),
  );
  const [old = new Set(), promoted = new Set()] = nodes.map(
    (node) =>
      new Set(
        result.history.events.of('final-read').find(({ machine }) => machine === node)?.elements,
      ),
  );
  expect(promoted.size).toBeGreaterThan(0);
  // Each client may have had one write without an answer.
  expect(old.difference(promoted).size).toBeGreaterThan(load.clients);
});

test('a standby that misses more than wal_keep_size does not rejoin, and a deleted row of a dump is found', async () => {
  const cwd = await protocolProject('postgresql', { certificateFor });
  const psql = (sql: string, more = {}) => ({
    step: { exec: { command: `psql -c "${sql}"`, ...more } },
    target: { named: ['pg1'] },
  });
  const { status, output } = await run(
    cwd,
    { files: ['compose.yaml'], systems: { pg: { ...found, database: 'postgres', preloadMiB: 4 } } },
    {
      workloads: [{ set: load }],
      setup: [psql('CREATE TABLE orders AS SELECT generate_series(1, 9) id', { restores: 'pg' })],
      schedule: [
        { at: 0, fault: { kill: { downFor: '6m' } }, until: 'written', target: { named: ['pg2'] } },
        { at: 'after previous', ...psql('DELETE FROM orders WHERE id = 1') },
        { at: 'after previous', step: { write: { on: 'pg', mib: 96 } } },
      ],
      timing: { recoverWithinMs: '5s' },
      expect: [{ measure: 'rpo', atMost: '60m' }],
    },
  );
  expect(output).toContain('old data was lost: pg has lost 1 of 9 restored rows');
  expect(output).toContain('pg2 missed a write of 96 MiB, and had not rejoined');
  expect(status).toBe(1);
});
