import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { setUpCompose } from './testing/compose-examples.ts';
import { runIn } from './testing/protocol-project.ts';

beforeAll(async () => void (await setUpCompose()));

const DOCKERFILE = `
ARG BASE
FROM $BASE
RUN apt-get update && apt-get install -y --no-install-recommends memcached ipmitool
ENTRYPOINT ["memcached", "--user=root"]
`;

const SCRIPT = `
power() { ipmitool -I lanplus -H 10.9.0.1 -U op -P of-the-bmc chassis power $1; }
until_it_is() { until power status | grep -q "is $1"; do sleep 0.2; done; }
power off && until_it_is off
for action in cycle reset off; do power $action 2>&1 || true; done
sleep 2; power status
power on && until_it_is on
until (exec 3<> /dev/tcp/target/11211) 2> /dev/null; do sleep 0.2; done
power cycle
`;

test('a BMC refuses to cycle or reset a machine only while that is off', async () => {
  const cwd = temporaryFolder({
    Dockerfile: DOCKERFILE,
    secret: 'of-the-bmc',
    'power.sh': `#!/bin/bash -e${SCRIPT}`,
    'compose.yaml': `
services:
  target: { image: with-ipmitool, build: { context: ., args: { BASE: "$BLACKSTART_BASE_IMAGE" } }, restart: always }
  peer: { image: with-ipmitool }`,
    'blackstart.yaml': `
name: power
title: Power commands
topology:
  compose:
    files: [compose.yaml]
    bmcs: { target: { address: 10.9.0.1, user: op, password: { file: secret } } }
    systems: { hit: { protocol: memcached, nodes: [target] }, loaded: { protocol: memcached, nodes: [peer] } }
workloads: [cache: { on: loaded, ratePerSecond: 20 }]
schedule: [{ at: 0, step: { exec: { script: power.sh } }, target: { named: [peer] } }]
expect: []
timing: { steadyMs: 500ms, stabilityMs: 200ms }`,
  });
  const { history, output } = await runIn(cwd);
  const lines = history.events.of('healed')[0]?.results?.[0]?.output?.trim().split('\n');
  expect(lines, output).toEqual([
    'Chassis Power Control: Down/Off',
    expect.stringContaining('Cycle failed'),
    expect.stringContaining('Reset failed'),
    'Chassis Power Control: Down/Off',
    'Chassis Power is off',
    'Chassis Power Control: Up/On',
    'Chassis Power Control: Cycle',
  ]);
});
