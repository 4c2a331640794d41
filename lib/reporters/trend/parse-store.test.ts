import { expect, test } from 'vitest';
import { parseStore } from './parse-store.ts';
import { literalRun } from './testing/literal-run.ts';

const runs = [0, 1, 2].map((atHours) => literalRun({ atHours }));
const lines = runs.map((run) => JSON.stringify(run));

test('runs are ordered by start time, whatever the order of the lines', () => {
  expect(parseStore(`${lines.toReversed().join('\n')}\n`)).toEqual({ runs, damage: [] });
});

test('the last of two lines about the same run wins', () => {
  const again = { ...runs[0], results: { ...runs[0]?.results, verdict: 'fail' } };
  const parsed = parseStore([...lines, JSON.stringify(again)].join('\n'));
  expect(parsed.runs.map(({ results }) => results.verdict)).toEqual(['fail', 'pass', 'pass']);
});

test('in a truncated store, complete lines are read and the partial line is reported', () => {
  const text = lines.join('\n');
  for (let end = 0; end <= text.length; end += 1) {
    const { runs: read, damage } = parseStore(text.slice(0, end));
    const whole = lines.filter((_, index) => lines.slice(0, index + 1).join('\n').length <= end);
    const isWithin = end > 0 && whole.join('\n').length < end && text[end - 1] !== '\n';
    expect(read).toHaveLength(whole.length);
    expect(damage).toEqual(isWithin ? [`line ${whole.length + 1} is incomplete`] : []);
  }
});

test('a line that is not a run is reported with the missing field', () => {
  const strange = JSON.stringify({ folder: 'x', results: { format: 'other' } });
  const { runs: read, damage } = parseStore(`${strange}\n${lines[0]}\n`);
  expect(read).toHaveLength(1);
  expect(damage).toEqual([expect.stringMatching(/^line 1 is not a valid run: results\.format: /)]);
});

test('results of early releases, which have fewer fields, are accepted', () => {
  const { blows, workloads, topology, durationMs, ...early } = literalRun().results;
  const line = JSON.stringify({ folder: 'x', results: early });
  expect(parseStore(line)).toMatchObject({ runs: [{ folder: 'x' }], damage: [] });
});
