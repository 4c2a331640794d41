import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { forgetSecrets, withoutAnySecret } from '../../core/text/known-secrets.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { addSecretsOf } from './scenario-secrets.ts';

const SCENARIO = `name: s
title: A script
topology: redis-sentinel
workloads: [{ set: { on: redis } }]
schedule: [{ at: 1s, step: { exec: { script: fix.sh } }, target: { machine: 1, service: redis } }]
expect: [nothing-lost]`;

test('a password of a script in Latin-1 is masked in what the script prints', () => {
  onTestFinished(forgetSecrets);
  const folder = temporaryFolder({ 's.yaml': SCENARIO });
  writeFileSync(join(folder, 'fix.sh'), 'PASSWORD=Zq1-Köln-77aa\n', 'latin1');
  addSecretsOf(readScenario(join(folder, 's.yaml')));
  const printed = Buffer.from('refused Zq1-Köln-77aa', 'latin1').toString();
  expect(withoutAnySecret(printed)).toBe('refused ***');
});
