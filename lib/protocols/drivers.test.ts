import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';

const PRINT_IMPORTS = `
import { registerHooks } from 'node:module';
const names = new Set();
registerHooks({ resolve: (name, context, next) => (name[0] === '.' || names.add(name), next(name, context)) });
process.on('exit', () => console.error([...names].join(' ')));`;

/** The names of the packages that a command imports. */
function importsOf(...args: readonly string[]): readonly string[] {
  const hook = `--import=data:text/javascript,${encodeURIComponent(PRINT_IMPORTS)}`;
  const program = join(packageFolder, 'bin', 'blackstart.js');
  return execaSync(process.execPath, [hook, program, ...args]).stderr.split(/\s/);
}

const DRIVERS = ['mysql2', 'ioredis', 'amqplib', 'pg', 'mongodb', 'etcd3', '@aws-sdk/client-s3'];

test('--help loads no driver', () => {
  const names = importsOf('--help');
  expect(names).toContain('commander');
  expect(names.filter((name) => DRIVERS.includes(name))).toEqual([]);
});
