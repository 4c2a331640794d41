import { expect } from 'vitest';
import { after, chaos, edge, galera, together } from '../../lib/index.ts';
import { edgeOverlays, smokeEdge, virtualIp } from '../smoke/scenarios.ts';
import { loggedBy } from '../support/logs.ts';
import { passes, test } from '../support/scenario-test.ts';
import { galeraNewest } from './newest.ts';
import { galeraUpgrade } from './upgrades.ts';

test(
  'Galera serves through a rolling upgrade, and survives a kill while the versions are mixed',
  passes(galeraUpgrade),
  (report) => {
    expect(report.history.header.versions).toMatchObject({
      'version of MariaDB': expect.stringMatching(/^10\.11\./),
      'version of MariaDB after the upgrade to 11.8': expect.stringMatching(/^11\.8\./),
    });
    expect(loggedBy(report, /Starting MariaDB 11\.8/)).toEqual([
      'galera-1',
      'galera-2',
      'galera-3',
    ]);
  },
);

test('MariaDB 11.8 passes the smoke scenario', passes(galeraNewest), ({ history }) =>
  expect(history.header.versions['version of MariaDB']).toMatch(/^11\.8\./),
);

/** Not a built-in scenario, because no scenario file can describe its topology. */
const edgeNewest = chaos('edge-newest', {
  ...smokeEdge,
  topology: together(
    { name: 'load-balancer', machine: 'edge' },
    galera({ version: '11.8', clustercheck: 'yes', through: virtualIp }),
    after(['galera'], edge({ version: '3.0', preempt: false, overlays: edgeOverlays })),
  ),
});

test('HAProxy 3.0 passes the smoke scenario', passes(edgeNewest), ({ history }) =>
  expect(history.header.versions['version of HAProxy']).toMatch(/^3\.0\./),
);
