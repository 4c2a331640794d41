import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../../core/package-folder.ts';
import type { ParsedSetting } from '../../../../model/product/parsed-setting.ts';
import { durationMs, providerOptions } from './provider-options.ts';

const option = (value: string): ParsedSetting => ({
  file: 'a.cnf',
  line: 1,
  section: 'mysqld',
  written: 'wsrep_provider_options',
  name: 'wsrep_provider_options',
  value,
});

test.each([
  ['PT1M30S', 90_000],
  ['P1DT1H', 90_000_000],
  ['PT0.5S', 500],
  ['10', 10_000],
  ['.5', 500],
])('%s is a duration', (value, ms) => {
  expect(durationMs(option(value))).toBe(ms);
});

test('provider options are the same in every spelling', async () => {
  const blanks = fc.stringMatching(/^[ \t]{0,3}$/);
  const pair = fc.tuple(
    fc.constantFrom('evs.suspect_timeout', 'pc.recovery', 'gcache.size'),
    fc.stringMatching(/^[!-~][ -~]{0,8}[!-[\]-~]$/),
  );
  const spelling = fc.tuple(blanks, blanks, blanks, blanks, fc.constantFrom(';', '; ;', ';;'));
  await fc.assert(
    fc.property(fc.array(fc.tuple(pair, spelling), { maxLength: 5 }), (pairs) => {
      const text = pairs.map(([[name, value], [a, b, c, d, end]]) => {
        const escaped = value.replaceAll(/[;=]/g, '\\$&');
        return `${a}${name}${b}=${c}${escaped}${d}${end}`;
      });
      const found = providerOptions(option(text.join('')));
      expect(found.map(({ name, value }) => [name, value])).toEqual(pairs.map(([one]) => one));
    }),
    { seed: 21, numRuns: 300 },
  );
});

/** Searches the output of my_print_defaults as the node's start script does. */
function foundAtFirstStart(...output: readonly string[]): string {
  const script = readFileSync(join(packageFolder, 'images/galera/galera-node'), 'utf8');
  const [reading = ''] = /^said_of\(\).*$/m.exec(script) ?? [];
  const [, pattern = ''] = /^ *provider=\$\(said_of '(.*)'\)$/m.exec(script) ?? [];
  const run = `my_print_defaults() { echo "$SAID"; }\n${reading}\nsaid_of '${pattern}'`;
  const env = { SAID: output.join('\n') };
  return execaSync('bash', ['-c', run], { env }).stdout.trimEnd();
}

test.each([
  '--wsrep_provider_options',
  '--wsrep-provider-options',
  '--loose_wsrep_provider_options',
  '--loose-wsrep-provider_o',
])('the first start keeps the value of %s', (name) => {
  const found = foundAtFirstStart(
    '--wsrep_provider_options=a=1',
    '--wsrep_provider=x',
    `${name}=b=2`,
    '--port=1',
  );
  expect(found).toBe('b=2');
});
