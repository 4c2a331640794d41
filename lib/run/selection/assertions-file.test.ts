import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readAssertions } from './assertions-file.ts';

function read(text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'blackstart-limits-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'limits.yaml'), text);
  return readAssertions(join(folder, 'limits.yaml'));
}

test('assertions can be written as in a scenario file, or as a history stores them', () => {
  const stored = [
    { measure: 'lost-writes', atMost: 0 },
    { measure: 'rto.all', atMost: 3_000, blow: 1 },
  ];
  expect(read('[nothing-lost, { measure: rto.all, atMost: 3s, ofFault: 2 }]')).toEqual(stored);
  expect(read(JSON.stringify(stored))).toEqual(stored);
});

test('a limit in the wrong unit is refused', () => {
  expect(() => read('[{ measure: lost-writes, atMost: 3s }]')).toThrow(
    "0: expected a number (lost-writes is a count), found '3s'",
  );
});
