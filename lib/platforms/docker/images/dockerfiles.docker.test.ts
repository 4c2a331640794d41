import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { type Ready, setUp } from '../setup/set-up.ts';
import { buildFromFiles } from './build-files.ts';
import { builtInImages, IMAGES_FOLDER, RUNNER } from './built-in.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUp({
    images: ['machine', 'rabbitmq'],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
});

const dockerfileOf = (name: string): string =>
  readFileSync(join(IMAGES_FOLDER, name, 'Dockerfile'), 'utf8');

const copiesOfMicromamba = new Set(
  [...builtInImages(), RUNNER].flatMap(
    (name) => dockerfileOf(name).match(/^COPY --from=micromamba .*/gm) ?? [],
  ),
);

test('every Dockerfile finds micromamba in its makers’ image, in which /bin is a link', async () => {
  expect(copiesOfMicromamba.size).toBeGreaterThan(0);
  const Dockerfile = `FROM ${ready.base.tag} AS micromamba
COPY program /bin/micromamba
COPY program /etc/ssl/certs/ca-certificates.crt
RUN test -L /bin
USER nobody
FROM ${ready.base.tag}
${[...copiesOfMicromamba].map((copy) => `${copy}\nRUN /tmp/conda/micromamba && rm -r /tmp/conda`).join('\n')}`;
  const tag = `blackstart-test/micromamba:${process.pid}`;
  await buildFromFiles(ready.docker, { Dockerfile, program: '#!/bin/sh\n' }, { tag });
  onTestFinished(() => ready.docker.getImage(tag).remove());
});

test('RabbitMQ’s cluster is seeded with /etc/hosts read-only, as BuildKit mounts it', async () => {
  const { stdout } = await runProgram('docker', [
    'run',
    '--rm',
    '--network=none',
    '--volume=/dev/null:/etc/hosts:ro',
    '--entrypoint=sh',
    ready.images.get('rabbitmq') ?? '',
    '-c',
    'rm -r /var/lib/rabbitmq/mnesia/* && make-seed && cat /var/lib/rabbitmq/mnesia/*-3/cluster_nodes.config',
  ]);
  expect(stdout).toContain("'rabbit@rabbitmq-1','rabbit@rabbitmq-2','rabbit@rabbitmq-3'");
});
