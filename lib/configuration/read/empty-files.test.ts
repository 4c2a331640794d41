import { expect, test } from 'vitest';
import { fileKinds } from '../file-kinds.ts';
import { caveatsIn } from '../warnings/warnings.ts';
import { assertNoneEmpty } from './empty-files.ts';

function fileOf(system: string, name: string, text: string) {
  const kind = fileKinds().find((one) => one.system === system && one.inFolder.test(name));
  if (kind === undefined) throw new RangeError(`no files of ${system}`);
  return { system, name, kind, path: name, text };
}

test.each([
  ['haproxy.cfg', '', 'haproxy does not start: it has no listener'],
  ['haproxy.cfg', '# nothing\n\n', 'haproxy does not start: it has no listener'],
  ['nginx.conf', '', 'nginx does not start: it has no events'],
  ['keepalived.conf', '! ours\n', 'keepalived has no instance: no machine gets a virtual IP'],
])('an empty %s is rejected: %j', (name, text, words) => {
  const files = [fileOf('edge', name, text)];
  expect(() => assertNoneEmpty('--candidate', { files })).toThrow(
    `--candidate: edge/${name}: the file is empty, and ${words}`,
  );
});

test.each([
  ['galera', 'a.cnf'],
  ['redis', 'redis.conf'],
  ['rabbitmq', 'rabbitmq.conf'],
])('%s uses its defaults if %s is empty', (system, name) => {
  const files = [fileOf(system, name, '')];
  expect(() => assertNoneEmpty('--candidate', { files })).not.toThrow();
  expect(caveatsIn({ files })).toMatchObject([
    { where: `${system}/${name} line 1`, words: expect.stringContaining('the file is empty') },
  ]);
});
