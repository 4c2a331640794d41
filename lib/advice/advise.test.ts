import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withOperatorsFiles } from '../configuration/operators-files.ts';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import type { Scenario } from '../core/scenario.ts';
import { chooseScenarios, loadScenarios } from '../harness/scenarios.ts';
import { adviceTable } from './advice-table.ts';
import { advise } from './advise.ts';

const scenarios = await loadScenarios();

function named(name: string): Scenario {
  const [scenario] = chooseScenarios(scenarios, [name]);
  if (scenario === undefined) throw new RangeError(name);
  return scenario;
}

/** For an outage of so many seconds of every workload after the first blow. */
function adviceFor(scenario: Scenario, seconds: number) {
  const { workloads } = scenario;
  return advise(
    scenario,
    workloads.map(({ name }) => ({ blow: 0, workload: name, ms: seconds * 1_000 })),
  );
}

function mutated(mutation: string, scenario: string): Scenario {
  const files = fixtureFolder(`mutations/${mutation}/files`);
  const config = readdirSync(files).map((system) => [system, join(files, system)]);
  return withOperatorsFiles(named(scenario), Object.fromEntries(config));
}

test.each([
  ['ceph-grace-60', 'ceph-osd-hangs', 20, 'osd_heartbeat_grace'],
  ['ceph-lease-30', 'ceph-leader-killed', 20, 'mon_lease'],
  ['ceph-reporters-3', 'ceph-osd-hangs', 20, 'mon_osd_min_down_reporters'],
  ['edge-advert-5', 'edge-holder-power', 8, 'advert_int'],
  ['edge-checks-30s', 'edge-nginx-hangs', 9, 'server inter'],
  ['edge-fall-30', 'edge-nginx-hangs', 9, 'server fall'],
  ['edge-track-30s', 'edge-haproxy-killed', 6, 'interval'],
  ['edge-track-fall-30', 'edge-haproxy-killed', 6, 'fall'],
  ['edge-track-weight', 'edge-haproxy-killed', 6, 'weight'],
  ['galera-suspect-30s', 'galera-node-power', 15, 'evs.suspect_timeout'],
  ['pacemaker-consensus-10s', 'pacemaker-power', 22, 'consensus'],
  ['pacemaker-delay-10s', 'pacemaker-power', 22, 'pcmk_delay_base'],
  ['pacemaker-monitor-30s', 'pacemaker-crash', 20, 'interval'],
  ['pacemaker-token-10s', 'pacemaker-power', 30, 'token'],
  ['rabbitmq-ticktime-60', 'rabbitmq-leader-power', 15, 'net_ticktime'],
  ['redis-down-after-30s', 'redis-primary-killed', 12, 'sentinel down-after-milliseconds'],
  ['redis-never-promoted', 'redis-primary-killed', 12, 'replica-priority'],
  ['redis-quorum-3', 'redis-machine-killed', 12, 'sentinel monitor'],
])(
  '%s: the setting that was changed is the first advice',
  (mutation, scenario, seconds, setting) => {
    expect(adviceFor(mutated(mutation, scenario), seconds)[0]?.setting).toBe(setting);
  },
);

test('one word of a file changes, and every comment stays', () => {
  const [advice] = adviceFor(named('galera-kill'), 6.1);
  const before = readFileSync(fixtureFolder('galera/galera.cnf'), 'utf8');
  expect(advice?.after).toEqual(
    new Map([['galera.cnf', before.replace('suspect_timeout=PT5S', 'suspect_timeout=PT3S')]]),
  );
  expect(advice?.savings[0]?.savesMs).toBeCloseTo(2_000, -3);
});

test('what took longer than the files allow is not put down to a timer', () => {
  const savings = adviceFor(named('galera-kill'), 30).map(({ savings }) => savings[0]?.savesMs);
  expect(savings).toEqual([4_000]);
});

test('no value is raised where one line has less than is advised, and another one more', () => {
  const [advice] = adviceFor(mutated('pacemaker-monitor-30s', 'pacemaker-crash'), 20);
  expect([...(advice?.after.keys() ?? [])]).toHaveLength(1);
});

test('nothing is advised where no setting shortens it, or nothing was away', () => {
  expect(adviceFor(named('redis-process'), 6.3)).toEqual([]);
  expect(advise(named('galera-kill'), [])).toEqual([]);
});

test('docs/advise.md lists what can be advised', () => {
  expect(readFileSync(join(packageFolder, 'docs/advise.md'), 'utf8')).toContain(adviceTable());
});
