import { expect, test } from 'vitest';
import { startHint } from './init.ts';

test.each([
  ['SERVICE_ENDED', /^`blackstart run` .* logs\.$/],
  ['NOT_STARTED', /^`blackstart run` .* Its own hint\.$/],
  ['TIMEOUT', /^`blackstart run` .* Its own hint\.$/],
  ['PREFLIGHT', /^Its own hint\.$/],
])('the code %s decides whether init suggests a run for the logs', (code, expected) => {
  expect(startHint({ code, hint: 'Its own hint.' })).toMatch(expected);
});
