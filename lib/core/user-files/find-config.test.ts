import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findUserConfig } from './find-config.ts';

let folder = '';
let below = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  below = join(folder, 'incidents', 'today');
  mkdirSync(below, { recursive: true });
  writeFileSync(join(folder, 'blackstart.config.mjs'), '');
});
afterEach(() => rmSync(folder, { recursive: true }));

test('the nearest config file is used, in this folder or a parent', () => {
  expect(findUserConfig(folder)).toBe(join(folder, 'blackstart.config.mjs'));
  expect(findUserConfig(below)).toBe(join(folder, 'blackstart.config.mjs'));
  writeFileSync(join(folder, 'incidents', 'blackstart.config.ts'), '');
  expect(findUserConfig(below)).toBe(join(folder, 'incidents', 'blackstart.config.ts'));
});

test('a config file in a world-writable parent folder is ignored', () => {
  chmodSync(folder, 0o1777);
  expect(findUserConfig(below)).toBeUndefined();
  expect(findUserConfig(folder)).toBe(join(folder, 'blackstart.config.mjs'));
});
