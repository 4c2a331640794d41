import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { decodeForProduct } from '../../../core/text/encoding.ts';
import { argumentsOf } from './user-command.ts';

const run = (script: string) => {
  const [program = '', ...args] = argumentsOf({ script }, ['sh']);
  return execaSync(program, args, { encoding: 'latin1', reject: false });
};

test.for(['', '#!/bin/sh\n'])('a script that starts with %j keeps its bytes', (first) => {
  const word = String.raw`Köln1 \c \\ \0101 %s`;
  const saved = Buffer.from(`${first}# Größe\nprintf %s '${word}'\n`, 'latin1');
  expect(run(decodeForProduct(saved))).toMatchObject({ exitCode: 0, stdout: word });
});

test('a script without #! ends at the first command that fails', () => {
  expect(run('echo a\nfalse\necho b')).toMatchObject({ exitCode: 1, stdout: 'a' });
});
