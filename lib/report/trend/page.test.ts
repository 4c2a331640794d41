import { expect, test } from 'vitest';
import { trendPage } from './page.ts';
import { type LiteralRun, literalRun } from './testing/literal-run.ts';
import { trendOf } from './trend.ts';

const surroundings = { damage: [] as readonly string[], hasPage: () => true };

const pageOf = (runs: readonly LiteralRun[], others: Partial<typeof surroundings> = {}) =>
  trendPage(trendOf(runs.map(literalRun)), { ...surroundings, ...others });

const hostile = `</title></style></script><script>alert("1")</script>`;

test('the page loads no resource, and its content security policy forbids it', () => {
  const page = pageOf([{}]);
  expect(page).toContain('default-src &#39;none&#39;');
  expect(page).not.toMatch(/<(link|img|iframe)\b|\ssrc=|@import|url\(/);
});

test('nothing in a run can add a script to the page', () => {
  const page = pageOf(
    [{ scenario: hostile, because: hostile, hint: hostile, system: hostile, verdict: 'fail' }],
    { damage: [hostile] },
  );
  expect(page.match(/<script\b/g)).toHaveLength(1);
  expect(page).not.toContain('alert("1")');
});

test('a folder name cannot become an external URL', () => {
  const run = { ...literalRun(), folder: 'javascript:alert(1)//"' };
  const page = trendPage(trendOf([run]), surroundings);
  expect(page).toContain('href="./javascript%3Aalert(1)%2F%2F%22/report.html"');
  expect(page).not.toContain('href="javascript:');
});

test('a damaged store is reported at the top of the page', () => {
  const page = pageOf([{}], { damage: ['line 7 is incomplete'] });
  const [notice, sentence] = [
    page.indexOf('line 7 is incomplete'),
    page.indexOf('Latest nightly run'),
  ];
  expect(notice).toBeGreaterThan(0);
  expect(notice).toBeLessThan(page.indexOf('1 scenario in 1 run', notice));
  expect(sentence).toBeGreaterThan(0);
});

test('a skipped scenario shows the reason and the hint', () => {
  const page = pageOf([{ verdict: 'skipped', because: 'no netem', hint: 'load sch_netem' }]);
  const section = page.slice(page.indexOf('Needs attention'), page.indexOf('id="histories"'));
  expect(section).toContain('skipped');
  expect(section).toContain('no netem');
  expect(section).toContain('load sch_netem');
  expect(section).toContain('blackstart run toy-kill --seed 1');
});

test('a run whose folder was removed keeps its numbers but has no link', () => {
  const page = pageOf([{}], { hasPage: () => false });
  expect(page).not.toContain('report.html');
  expect(page).toContain('its folder was removed');
  expect(page).toContain('1.00 s');
});

test('an unknown value is not shown as a number', () => {
  const page = pageOf([{ verdict: 'unknown', rtoMs: 'unknown' }]);
  expect(page).toContain('<span class="number">unknown</span>');
  expect(page).not.toContain('0 ms ');
});

test('an empty store still produces a page', () => {
  expect(pageOf([])).toContain('No run has been stored yet.');
});

test('a page of many runs takes a few megabytes, and lists the newest thousand', () => {
  const runs = Array.from({ length: 1_100 }, (_, index) => ({
    scenario: `toy-${index % 60}`,
    atHours: index,
    seed: index,
    rtoMs: index,
    because: 'rto.all is 7.40 s, expected at most 5.00 s, but the machine was slow',
  }));
  const page = pageOf(runs);
  expect(page).toContain('The newest 1,000 of 1,100 runs');
  expect(page.length).toBeLessThan(3e6);
});
