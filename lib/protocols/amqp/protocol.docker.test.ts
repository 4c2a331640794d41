import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { protocolProject, runIn } from '../../cli/testing/protocol-project.ts';
import { runInProcess } from '../../cli/testing/run-in-process.ts';

test('with the management plugin on only its last node, a cluster survives the crash of each node', async () => {
  const cwd = await protocolProject('amqp');
  const { stdout, stderr } = await runInProcess(['init'], { cwd });
  const text = readFileSync(join(cwd, 'blackstart.yaml'), 'utf8');
  expect(text, stdout + stderr).toContain('{ role: primary, of: mq }');
  expect(text).not.toContain('TODO');
  const { status, output } = await runIn(cwd, 'mq-crash');
  expect(status, output).toBe(0);
  expect(output).toMatch(/role\s+of\s+queue1,\s+queue2\s+is\s+known\s+only\s+through\s+stats/);
}, 600_000);
