import { describe, expect, test } from 'vitest';
import { literalGate } from '../testing/literal-gate.ts';
import { gateConsole, gateHtml, gateMarkdown } from './document.ts';
import { gateJson } from './json.ts';
import { previewReport } from './preview.ts';

const plain = { colour: 'no' } as const;
const unwrapped = (text: string) => text.replaceAll(/[│\s]+/g, ' ');

/** A column of a table, whose cells are wrapped. */
const cells = (text: string, column: number) =>
  text
    .split('\n')
    .map((line) => line.split('│')[column + 1]?.trim() ?? '')
    .join(' ');

describe('before the first run', () => {
  test('it lists the differences and their predicted effect', () => {
    const text = previewReport(literalGate(), plain);
    expect(text).toContain('-a = <1>\n+a = 2');
    expect(text).toContain(
      '  exercised: galera/zz.cnf line 1: a: <1> -> 2 (by the runs of galera-kill).\n',
    );
    expect(unwrapped(text)).toContain(
      'galera-kill set, fault 1 5.00 s to 8.25 s 2.00 s to 5.25 s evs.suspect_timeout: detection 5.00 s -> 2.00 s',
    );
    expect(text).toContain(
      'up to 4 samples of each fault of galera-kill; a regression is a recovery that is slower by more than 25 % or 1.00 s',
    );
  });

  test('a colour code in a file or in its name stays text', () => {
    const hidden = '\x1b[8mhidden';
    const changes = literalGate().changes.map((one) => ({ ...one, patch: `+# ${hidden}` }));
    const text = previewReport(literalGate({ changes, kept: [hidden] }), { colour: 'yes' });
    expect(text.split('\\x1b[8mhidden')).toHaveLength(3);
    expect(text).not.toContain(hidden);
  });

  test('it lists the faults without a prediction, next to the predictions', () => {
    expect(previewReport(literalGate(), plain)).toContain(
      'no prediction for some or all workloads, so runs will measure: galera-kill (faults 2, 3)\n',
    );
  });

  test('if many lines differ, it shows the changed settings', () => {
    const long = literalGate().changes.map((change) => ({
      ...change,
      patch: `${change.patch}\n${'+# why\n'.repeat(40)}`,
    }));
    const text = previewReport(literalGate({ changes: long }), plain);
    expect(text).not.toContain('+# why');
    expect(text).toContain('a: <1> -> 2');
  });

  test('it shows only the beginning of a very long line', () => {
    const long = 'x'.repeat(1_000_000);
    const changes = literalGate().changes.map((one) => ({ ...one, patch: `+# ${long}` }));
    const settings = [{ where: `galera: ${long}`, before: undefined, after: long }];
    const gate = literalGate({ changes, settings });
    expect(previewReport(gate, plain).length).toBeLessThan(10_000);
    expect(gateMarkdown(gate).length).toBeLessThan(10_000);
  });

  test('it warns that all other lines are removed if a file has only the changed lines', () => {
    const gone = ['a', 'b', 'c'].map((name) => ({
      where: `mine: ${name}`,
      before: '1',
      after: undefined,
    }));
    const changed = (from: string, lines: string) => [
      { system: 'mine', path: 'mine/a', patch: `--- ${from}\n+++ candidate/mine/a\n${lines}` },
    ];
    const output = 'a candidate file replaces the whole file of the same name';
    const says = (settings: typeof gone, changes: ReturnType<typeof changed>) =>
      previewReport(literalGate({ settings, changes }), plain).includes(output);
    const shorter = changed('baseline/mine/a', '-a\n-b\n-c\n+d');
    expect(says(gone, shorter)).toBe(true);
    expect(says(gone.slice(1), shorter)).toBe(false);
    // Here a new file repeats a setting, and replaces no other file.
    expect(says(gone, changed('/dev/null', '+d'))).toBe(false);
    const caveats = [{ where: 'mine/a line 1', words: 'did you mean a?', meant: 'a' }];
    const misspelt = literalGate({ settings: gone, changes: shorter, caveats });
    expect(previewReport(misspelt, plain)).not.toContain(output);
  });

  test('nothing is predicted from a file with lines that its product cannot parse', () => {
    const [time] = literalGate().predictions;
    const same =
      time === undefined ? [] : [{ ...time, of: { ...time.of, candidate: time.of.baseline } }];
    const unread = { where: 'galera/a.cnf line 1', words: 'galera does not understand this line' };
    const gate = literalGate({
      predictions: same,
      caveats: [{ ...unread, unread: 'galera' }],
      settings: [
        { where: 'galera: a.cnf line 1, not understood', before: undefined, after: '***' },
        { where: 'galera: a', before: '1', after: undefined },
        { where: 'redis: hz', before: '10', after: '20' },
      ],
    });
    const text = previewReport(gate, plain);
    expect(text).toContain(
      'found in the files: galera does not understand this line (galera/a.cnf line 1)',
    );
    expect(text).not.toContain('the same for baseline and candidate');
    expect(text).not.toContain('galera: a:');
    expect(text).not.toContain('***');
  });

  test('it shows the risk of data loss', () => {
    const setting = { system: 'galera', knob: 'flush' };
    const durability = [
      {
        ...setting,
        before: { ...setting, value: '1', extent: 'none' as const, loses: 'nothing' },
        after: { ...setting, value: '0', extent: 'some' as const, loses: 'a second' },
      },
    ];
    const words = 'flush 1 -> 0: may lose a second (before: nothing)';
    expect(previewReport(literalGate({ durability }), plain)).toContain(`durability: ${words}`);
    expect(gateHtml(literalGate({ durability }))).toContain('flush 1 -&gt; 0: may lose a second');
  });

  test('it reports that no formula uses the changed settings', () => {
    const [time] = literalGate().predictions;
    const same =
      time === undefined ? [] : [{ ...time, of: { ...time.of, candidate: time.of.baseline } }];
    expect(previewReport(literalGate({ predictions: same }), plain)).toContain(
      'no formula uses the changed settings; 1 predicted recovery time: the same for baseline and candidate',
    );
    expect(previewReport(literalGate({ predictions: [] }), plain)).toContain(
      'no formula is known for these faults',
    );
  });
});

describe('in a terminal', () => {
  const text = gateConsole(literalGate(), plain);

  test('an outage that did not end is not shown as an exact time', () => {
    expect(cells(text, 3)).toContain(
      'median 8.10 s (8.00 s to 8.20 s), n = 3; or > 60.00 s, n = 1',
    );
    expect(cells(text, 4)).toContain('+2.00 s (+1.68 s to unbounded)');
  });

  test('measured times are shown next to predicted ones, and exceeding a prediction is reported', () => {
    expect(cells(text, 2)).toContain('predicted 5.00 s to 8.25 s');
    expect(text).toContain(
      'slower than predicted: galera-kill, set, fault 1: 4 samples of the candidate took up to 60.00 s, but the predicted maximum is 5.25 s',
    );
  });

  test('it ends with one screen: the verdict, the table, the change and what to do', () => {
    const [before, screen = ''] = text.split(/^(?=✕ fail)/m);
    expect(before).toContain(
      '  not judged: galera/<old>.ini: added (no run uses this file). Next: review it yourself.',
    );
    expect(screen).toMatch(
      /^✕ fail: rto.all of set, fault 1 takes longer\nGate: the change from profile <hardened> to my-change .*\n┌.*✕ regression.*\n {2}change: galera\/zz.cnf line 1.*\n {2}next: {3}See which setting/s,
    );
    expect(screen.split('\n').length).toBeLessThan(24);
    expect(screen).not.toMatch(/.{101}/);
    expect(text).toMatch(/repeat: blackstart gate --candidate my-change --seed 7$/);
  });
});

test('in JSON, an unbounded end is null', () => {
  const value = JSON.parse(JSON.stringify(gateJson(literalGate())));
  expect(value).toMatchObject({
    format: 'blackstart-gate',
    version: 1,
    verdict: 'fail',
    exitCode: 1,
    comparisons: [
      {
        measure: 'rto.all',
        claimed: true,
        verdict: 'worse',
        decidedAfterPairs: 4,
        candidateMs: [...Array(3).fill({}), { atLeast: 59_990, atMost: null }],
      },
    ],
    rates: [{ baseline: { events: 0, n: 4 }, candidate: { events: 3, n: 4 } }],
    predictions: [{ moved: [{ knob: 'evs.suspect_timeout', part: 'detected' }] }],
  });
});

test('in Markdown, the user’s text is escaped', () => {
  const text = gateMarkdown(literalGate({ candidate: 'my|change @someone <b>' }));
  expect(text).toContain('✕ fail: The change from profile \\<hardened\\> to my\\|change');
  expect(text).not.toContain('<b>');
  expect(text).toContain('```diff\n--- baseline/galera/zz.cnf');
  expect(text).toContain(
    '| ✕ regression<br>rto.all | kill on role primary<br>galera-kill: set, fault 1',
  );
});

test('the HTML report has every section, loads nothing, and escapes the user’s text', () => {
  const page = gateHtml(literalGate());
  expect(page).toContain('default-src &#39;none&#39;');
  expect(page).not.toMatch(/<script|src=|url\(/);
  expect(page).toContain('profile &lt;hardened&gt;');
  expect(page).toContain('-a = &lt;1&gt;');
  expect(page).toContain('<title>longer than 59.99 s</title>');
  expect(page.match(/<circle/g)).toHaveLength(7);
});

test('both files list the baseline’s files that were kept or removed', () => {
  const gate = literalGate({ kept: ['galera/kept.cnf'], gone: ['galera/gone.cnf'] });
  for (const text of [gateMarkdown(gate), gateHtml(gate)])
    expect(text).toMatch(/Kept from the baseline.*kept\.cnf.*Removed.*gone\.cnf/s);
});

test('an inconclusive verdict lists the missing evidence', () => {
  const { judgement } = literalGate();
  const need = { scenario: 'galera-kill', takes: 'sample', isUrgent: false } as const;
  const unshown = [{ ...need, why: 'galera-kill had 1 run of the candidate' }];
  const report = literalGate({ judgement: { ...judgement, kind: 'unknown', unshown } });
  for (const print of [gateMarkdown, gateHtml, () => gateConsole(report, plain)]) {
    expect(print(report)).toContain('galera-kill had 1 run of the candidate');
  }
});

test('every report names a pair that was discarded after running side by side, with the reason', () => {
  const [run] = literalGate().runs;
  if (run === undefined) throw new RangeError('no run');
  const gate = literalGate({
    setAside: [run, { ...run, arm: 'candidate', heldUp: 'this host was slow' }],
  });
  const words = 'galera-kill, pair 1, side by side: this host was slow';
  expect(gateConsole(gate, plain)).toContain(`repeated: ${words}`);
  expect(gateMarkdown(gate)).toContain(`- ${words}`);
  expect(gateHtml(gate)).toContain(`<li>${words}</li>`);
  expect(gateJson(gate).doneAgain).toMatchObject([
    { arm: 'baseline', heldUp: null },
    { arm: 'candidate', heldUp: 'this host was slow' },
  ]);
});

test('the plan in gate.json lists the changed files, and not their parts', () => {
  const difference = {
    file: 'site.yml',
    change: 'changed',
    status: 'not judged',
    reason: '',
  } as const;
  const topologies = [
    { versions: { baseline: 'a', candidate: 'b' }, files: [{ difference, before: [], after: [] }] },
  ];
  const changedParts = { topologies, isWholeChange: true, isDecidedEarly: false };
  const { plan } = gateJson(literalGate({ plan: { ...literalGate().plan, changedParts } }));
  expect([plan.changedFiles, plan.changedParts]).toEqual([
    { ifUnread: [difference], isWholeChange: true },
    undefined,
  ]);
});

test('a dry run of a change that cannot pass gives no time to a pass', () => {
  const plan = { ...literalGate().plan, outOfSight: ['no run shows a'] };
  const preview = previewReport(literalGate({ plan }), plain);
  expect(preview).toContain('this change cannot pass');
  expect(preview).toContain('expected time if no run shows a regression: about 2 min');
});

test('a dry run shows how long a pass should take, and whether the budget is enough', () => {
  const expected = 'expected time to a pass: about 2 min on an idle host';
  expect(previewReport(literalGate(), plain)).toContain(expected);
  expect(previewReport(literalGate(), plain)).not.toContain('--budget');
  const plan = { ...literalGate().plan, pairs: 2 };
  expect(previewReport(literalGate({ plan }), plain)).toMatch(
    /the gate cannot pass with --trials below 3$/,
  );
  expect(previewReport(literalGate({ budgetMs: 60_000 }), plain)).toContain(
    '--budget may be too short',
  );
});
