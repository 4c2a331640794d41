import { afterEach, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { maskerOf } from '../../../core/text/masker.ts';
import { literalProject, literalRead } from '../testing/literal-project.ts';
import { secretsOf } from './masking.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

function maskerFor(files: Record<string, string>, service: Record<string, unknown> = {}) {
  const read = literalRead(literalProject({ redis1: service }), temporaryFolder(files));
  return maskerOf(secretsOf(read, []));
}

test.for([
  ['.env', { '.env': 'ADMIN=Adm1n-7f3a91c2' }],
  [
    'an env_file',
    {
      'compose.yaml': 'services: { a: { env_file: [{ path: a.env }] } }',
      'a.env': 'ADMIN=Adm1n-7f3a91c2',
    },
  ],
  [
    'an included project',
    { 'compose.yaml': 'include: [db/compose.yaml]', 'db/.env': 'ADMIN=Adm1n-7f3a91c2' },
  ],
  ['the shell', { 'compose.yaml': 'x: $FROM_SHELL' }],
  ['a default', { 'compose.yaml': `x: \${ADMIN_PW:-Adm1n-7f3a91c2}` }],
  ['a URL', { '.env': 'BROKER=amqp://app:Adm1n-7f3a91c2@mq:5672/' }],
] as const)('a value from %s is masked, whatever its name and its place', ([, files]) => {
  vi.stubEnv('FROM_SHELL', 'Adm1n-7f3a91c2');
  expect(maskerFor(files)('- ">Adm1n-7f3a91c2"')).toBe('- ">***"');
});

test('a variable of the shell that the project does not name is not masked', () => {
  vi.stubEnv('OTHER_PASSWORD', 'ready');
  expect(maskerFor({})('ready')).toBe('ready');
});

test('a variable that no Compose file sets is from an env file', () => {
  const environment = { ADMIN: 'Adm1n-7f3a91c2', GROUP: 'Shop-7f3a91c2' };
  const mask = maskerFor(
    { 'compose.yaml': 'GROUP: Shop-7f3a91c2\ntest: $$ADMIN' },
    { environment },
  );
  expect(mask('Adm1n-7f3a91c2 Shop-7f3a91c2')).toBe('*** Shop-7f3a91c2');
});

test.for([
  '6379',
  '268435456',
  '256mb',
  '1m30s',
  '7.2.4-alpine',
  'v11.4',
  '192.0.2.11/24',
  'eth0',
  'everysec',
  'unless-stopped',
  'Europe/Berlin',
  'INFO',
  '/var/lib/redis',
  './config',
  'redis1:6379',
  'gcomm://redis1,db.example.org',
  'blackstart/base:debian-12',
])('the setting %s is not masked', (value) => {
  expect(maskerFor({ '.env': `AUTH_SETTING=${value}` })(`is ${value}`)).toBe(`is ${value}`);
});

test.for([
  ['--requirepass', 'swordfish'],
  ['--user', 'admin', 'on', '>swordfish'],
  ['redis-cli', '-a', 'swordfish'],
  ['mariadb', '-pswordfish'],
])('an ordinary word is masked if it is in the place of a password: %s', (command) => {
  const mask = maskerFor({ '.env': 'ADMIN=swordfish' }, { command });
  expect(mask(stringify(command))).not.toContain('swordfish');
});

test('a secret is masked in the forms that YAML and JSON give it', () => {
  const secret = `it's "a\\b" $5`;
  const printed = [JSON.stringify(secret), `'${secret.replace("'", "''")}'`];
  const mask = maskerOf([secret]);
  expect(printed.flatMap((text) => [text, text.replace('$', '$$$$')]).map(mask)).toEqual([
    '"***"',
    '"***"',
    "'***'",
    "'***'",
  ]);
});
