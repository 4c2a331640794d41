import { afterAll, beforeAll, expect, test } from 'vitest';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { micromambaImage } from '../../../platforms/docker/images/micromamba.ts';
import { setUpFor } from '../../../run/preflight/set-up-docker.ts';

const [NUMBERED, LATEST] = [
  'blackstart-test/rabbitmq:4.2-management',
  'blackstart-test/rabbitmq:latest',
];

// Like the official image, it has the generic release of RabbitMQ below /opt, and its sbin in PATH.
beforeAll(async () => {
  const { docker, base } = await setUpFor([], { env: process.env, progress: silent });
  const micromamba = await micromambaImage(process.env, { docker, progress: silent });
  await runProgram('docker', ['build', '--tag', NUMBERED, '--tag', LATEST, '-'], {
    input: `FROM ${base.tag}
COPY --from=${micromamba} /bin/micromamba /etc/ssl/certs/ca-certificates.crt /tmp/conda/
RUN /tmp/conda/micromamba create --yes --root-prefix /tmp/conda/root --prefix /opt/erlang \
  --ssl-verify /tmp/conda/ca-certificates.crt --override-channels --channel conda-forge rabbitmq-server=4.2.5 \
  && rm -r /tmp/conda && mv /opt/erlang/lib/rabbitmq /opt/
ENV PATH=/opt/rabbitmq/sbin:/opt/erlang/bin:$PATH
VOLUME /var/lib/rabbitmq`,
  });
}, 900_000);

afterAll(() => runProgram('docker', ['rmi', NUMBERED, LATEST]));

async function runOn(image: string) {
  const cwd = temporaryFolder({
    'own.yaml': `
name: own
title: A user's image
topology: rabbitmq
workloads: [queue: { ratePerSecond: 20 }]
schedule: [{ at: 0, fault: { kill: { downFor: 1s } }, target: { machine: 3 } }]
expect: [nothing-lost]
timing: { steadyMs: 1s, stabilityMs: 1s }`,
  });
  const { status, stdout, stderr } = await runInProcess(['run', 'own.yaml', '--image', image], {
    cwd,
  });
  return { status, output: stdout + stderr };
}

test('a version 4 that its tag hides is refused before the build, with the remedy', async () => {
  const { status, output } = await runOn(LATEST);
  expect(output).toMatch(/with mirrored queues, found RabbitMQ 4\.2\.5.*`version` to '4\.2'/s);
  expect(output).not.toMatch(/creating|building/);
  expect(status).toBe(64);
});

test('a user’s image of version 4 runs without further settings', {
  timeout: 900_000,
}, async () => {
  const { status, output } = await runOn(NUMBERED);
  expect(status, output).toBe(0);
  expect(output).toContain('Khepri');
});
