import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { judgeFile } from '../run/store/judge-file.ts';
import { EXAMPLES, setUpCompose } from './testing/compose-examples.ts';
import { runInProcess } from './testing/run-in-process.ts';

beforeAll(async () => void (await setUpCompose()));

const haproxy = (file: string) =>
  `{ build: { context: ${EXAMPLES}/images/haproxy, args: { BASE: "$BLACKSTART_BASE_IMAGE" } }, volumes: ["./${file}:/usr/local/etc/haproxy/haproxy.cfg"] }`;

const listen = (...lines: readonly string[]) =>
  [
    'listen web',
    'mode http',
    'timeout connect 1s',
    'timeout client 1m',
    'timeout server 1m',
    'bind :8080',
    ...lines,
    '',
  ].join('\n');

/** Two web servers behind a proxy with these lines. */
async function run(proxy: readonly string[], schedule: readonly string[], more = '') {
  const cwd = temporaryFolder({
    'web.cfg': listen('http-request return status 200'),
    'proxy.cfg': listen('default-server init-addr libc,none', ...proxy),
    'compose.yaml': `services: { web1: ${haproxy('web.cfg')}, web2: ${haproxy('web.cfg')}, lb: ${haproxy('proxy.cfg')} }`,
    'blackstart.yaml': `
name: web
title: Web servers
topology:
  compose:
    files: [compose.yaml]
    systems: { web: { protocol: http, nodes: [web1, web2], port: 8080, through: "lb:8080" } }
workloads: [requests: { on: web, ratePerSecond: 50 }]
schedule: [${schedule.join(', ')}]
expect: [{ measure: rto.all, atMost: 20s }]
${more}`,
  });
  const { status, stdout } = await runInProcess(['run'], { cwd });
  const { history } = await judgeFile(join(cwd, 'reports', 'latest', 'history.jsonl'));
  return { status, stdout, events: history.events };
}

test('a fault finds the node behind the proxy that serves, and ends when the other one does', async () => {
  const { status, stdout, events } = await run(
    [
      'option httpchk',
      'retries 0',
      'server web1 web1:8080 check inter 1s rise 1 backup',
      'server web2 web2:8080 check inter 1s rise 1',
    ],
    [
      '{ at: 1s, fault: { kill: { downFor: 1s } }, target: { named: [web1] } }',
      '{ at: after recovery, fault: { kill: { downFor: 5m } }, until: served, target: { role: serving } }',
    ],
  );
  expect(status, stdout).toBe(0);
  expect(stdout).toContain('not shown: fault 1 shows no failover of web: web1 carried no load');
  expect(stdout).toContain('shown: fault 2 (web2) hit a node that carried the load of web');
  expect(stdout).toMatch(/with all of them killed, 0 of \d+ operations succeeded/);
  expect((events.of('healed')[1]?.t ?? Infinity) - (events.of('injected')[1]?.t ?? 0)).toBeLessThan(
    120_000,
  );
});

test('a proxy that answers without its servers is no pass', async () => {
  const { status, stdout } = await run(
    ['http-request return status 200'],
    ['{ at: 1s, fault: { kill: { downFor: 1s } }, target: { named: [web1] } }'],
  );
  expect([status, stdout]).toEqual([2, expect.stringContaining('does not reach this cluster')]);
});

test('a project that runs but never serves is unknown, with a report', async () => {
  const { status, stdout } = await run(
    ['http-request return status 503'],
    ['{ at: 1s, fault: { kill: { downFor: 1s } }, target: { role: serving } }'],
    'timing: { steadyWithinMs: 4s }',
  );
  expect([status, stdout]).toEqual([2, expect.stringContaining('not steady before the fault')]);
});
