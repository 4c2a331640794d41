import { expect, test } from 'vitest';
import { ownSync } from '../../docker/api/own-sync.ts';
import { withOwnSync } from './own-sync.ts';
import type { ComposeService } from './project.ts';

const image = {
  Entrypoint: ['start'],
  Cmd: ['$A'],
  Healthcheck: { Test: ['CMD-SHELL', 'ping $A'] },
};
const { prefix } = ownSync({ machine: 'db', capAdd: [] });
const started = (service: ComposeService) => withOwnSync(service, { machine: 'db', image });

test.for<[ComposeService, object]>([
  [{}, { entrypoint: [...prefix, 'start'], command: ['$$A'] }],
  [{}, { healthcheck: { test: ['CMD', ...prefix, '/bin/sh', '-c', 'ping $$A'] } }],
  [{ entrypoint: ['$$B'] }, { entrypoint: [...prefix, '$$B'], command: undefined }],
  [
    { entrypoint: [''], command: ['own'] },
    { entrypoint: prefix, command: ['own'] },
  ],
  [{ healthcheck: { test: ['NONE'] } }, { healthcheck: { test: ['NONE'] } }],
  [{ post_start: [{ command: ['sync'] }] }, { post_start: [{ command: [...prefix, 'sync'] }] }],
  [{ security_opt: ['no-new-privileges:true'] }, { cap_add: [] }],
])('the service %j runs what Docker would, after the prefix', ([service, expected]) => {
  expect(started(service)).toMatchObject(expected);
});

test('a service with its own seccomp profile stays as it is', () => {
  const service = { security_opt: ['seccomp=strict.json'] };
  expect(started(service)).toEqual(service);
});
