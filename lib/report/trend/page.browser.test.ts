import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  findChromium,
  launchChromium,
  NO_CHROMIUM,
} from '../../../suites/bench/browser/chromium.ts';
import { trendPage } from './page.ts';
import { type LiteralRun, literalRun } from './testing/literal-run.ts';
import { trendOf } from './trend.ts';

const program = findChromium(process.env);
const reason = program === undefined ? ` (skipped: ${NO_CHROMIUM})` : '';

/**
 * Two systems: one scenario that recently became slower, one that failed, one that has not run for
 * days.
 */
const runs: readonly LiteralRun[] = [
  ...Array.from(
    { length: 32 },
    (_, index): LiteralRun => ({
      scenario: 'edge-drifts',
      system: 'edge',
      atHours: 100 + index,
      seed: index,
      rtoMs: index < 24 ? 1_000 + index : 2_000 + index,
    }),
  ),
  { scenario: 'edge-gone', system: 'edge', atHours: 1 },
  { scenario: 'redis-flaky', system: 'redis', atHours: 120, seed: 3 },
  { scenario: 'redis-flaky', system: 'redis', atHours: 121, verdict: 'fail', rtoMs: 'never' },
  { scenario: 'redis-skipped', system: 'redis', atHours: 130, verdict: 'skipped' },
];

/** The page in a browser, and the errors that it caused. */
interface OpenedPage {
  readonly page: Page;
  readonly complaints: readonly string[];
}

describe.runIf(program !== undefined)(`the trend page in Chromium${reason}`, () => {
  let browser: Browser;
  let folder = '';
  let address = '';
  beforeAll(async () => {
    browser = await launchChromium(program ?? '');
    folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
    const file = join(folder, 'index.html');
    const trend = trendOf(
      runs
        .map(literalRun)
        .toSorted((one, other) => (one.results.startedAt < other.results.startedAt ? -1 : 1)),
    );
    writeFileSync(file, trendPage(trend, { damage: [], hasPage: () => true }));
    address = pathToFileURL(file).href;
  });
  afterAll(async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  });

  async function open(
    options: Parameters<Browser['newPage']>[0] = {},
    hash = '',
  ): Promise<OpenedPage> {
    const page = await browser.newPage(options);
    const complaints: string[] = [];
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
    });
    page.on('pageerror', (error) => complaints.push(String(error)));
    page.on('request', (request) => {
      if (!request.url().startsWith('file:')) complaints.push(`asked for ${request.url()}`);
    });
    await page.goto(`${address}${hash}`);
    return { page, complaints };
  }

  const rowsOf = (page: Page) => page.locator('.matrix .row:visible .scenario').allTextContents();

  test('shows every scenario, without network requests or console errors', async () => {
    const { page, complaints } = await open();
    expect(await rowsOf(page)).toEqual([
      'edge-drifts',
      'edge-gone',
      'redis-flaky',
      'redis-skipped',
    ]);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('a tile filters the scenarios, and a second click clears the filter', async () => {
    const { page } = await open();
    const tile = page.locator('.tile[data-show=marked]');
    await tile.click();
    expect(await rowsOf(page)).toEqual(['edge-drifts', 'redis-flaky']);
    expect(await tile.getAttribute('aria-pressed')).toBe('true');
    await tile.click();
    expect(await rowsOf(page)).toHaveLength(4);
    await page.close();
  });

  test('keyboard: slash focuses the filter, arrows move between scenarios, Enter opens one', async () => {
    const { page } = await open();
    await page.keyboard.press('/');
    await page.keyboard.type('REDIS');
    expect(await rowsOf(page)).toEqual(['redis-flaky', 'redis-skipped']);
    expect(await page.locator('#filtered').textContent()).toBe('2 of 4 scenarios');
    await page.keyboard.press('Escape');
    expect(await rowsOf(page)).toHaveLength(4);
    await page.locator('.matrix .scenario').first().focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.locator('#scenario-edge-gone[open]').waitFor();
    await page.close();
  });

  test('a URL with a scenario anchor expands that scenario', async () => {
    const { page } = await open({}, '#scenario-redis-skipped');
    expect(await page.locator('#scenario-redis-skipped .runs').isVisible()).toBe(true);
    await page.close();
  });

  test('a chart point links to its run', async () => {
    const { page } = await open();
    const point = page.locator('#scenario-edge-drifts .p-pass').last();
    const href = await page.locator('#scenario-edge-drifts .runs a').first().getAttribute('href');
    const asked = page.waitForRequest((request) => request.url().endsWith('report.html'));
    await point.click();
    expect((await asked).url()).toContain(href?.slice(2));
    await page.close();
  });

  test('marks use words and symbols, not only colours', async () => {
    const { page } = await open();
    const textOf = (row: string) => page.locator('.row', { hasText: row }).innerText();
    expect(await textOf('edge-drifts')).toContain('▲ slower');
    expect(await textOf('redis-flaky')).toContain('⇄ flaky');
    expect(await textOf('redis-flaky')).toContain('✕');
    expect(await textOf('edge-gone')).toContain('not run');
    expect(await page.locator('#scenario-redis-flaky .p-censored').count()).toBe(1);
    await page.close();
  });

  test('the page fits a phone screen without horizontal scrolling', async () => {
    const { page } = await open({ viewport: { width: 360, height: 740 } });
    const width = await page.locator('html').evaluate((html) => html.scrollWidth);
    expect(width).toBe(360);
    expect(await page.locator('.cell[data-head=edge] .number').first().isVisible()).toBe(true);
    await page.close();
  });

  test.each(['light', 'dark'] as const)('%s: text has enough contrast', async (colorScheme) => {
    const { page } = await open({ colorScheme });
    const contrasts: [string, number][] = [];
    for (const selector of textSelectors)
      contrasts.push([selector, await contrastOf(page, selector)]);
    expect(contrasts.filter(([, contrast]) => !(contrast >= 4.5))).toEqual([]);
    await page.close();
  });

  test('the print view shows the matrix, marked scenarios and non-zero counts', async () => {
    const { page } = await open();
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('#filter').isVisible()).toBe(false);
    expect(await page.locator('.tile[data-show=fail]').isVisible()).toBe(true);
    expect(await page.locator('.tile[data-show=error]').isVisible()).toBe(false);
    expect(await page.locator('#scenario-edge-drifts .chart').first().isVisible()).toBe(true);
    expect(await rowsOf(page)).toHaveLength(4);
    await page.close();
  });
});

/** Selectors of text that must be readable. */
const textSelectors = [
  '.sentence',
  '.soft',
  '.matrix .scenario',
  '.matrix .word',
  '.cell .sign',
  '.cell.fail .sign',
  '.mark.flaky',
  '.mark.slower',
  '.square.pass',
  '.square.fail',
  '.square.skipped',
  '.tile span',
  '.was',
  '#rules dd',
];

/** The WCAG 2 contrast ratio between an element's text and its background. */
async function contrastOf(page: Page, selector: string): Promise<number> {
  const colours = await page
    .locator(selector)
    .first()
    .evaluate((element): readonly string[] => {
      const found = [getStyle(element).color];
      for (let one = element; one !== null; one = one.parentElement) {
        found.push(getStyle(one).backgroundColor);
      }
      return found;

      function getStyle(of: typeof element) {
        return of.ownerDocument.defaultView.getComputedStyle(of);
      }
    });
  const [words, ...behind] = colours.map((colour) => (colour.match(/[\d.]+/g) ?? []).map(Number));
  const [one, other] = [luminance(words ?? []), luminance(blend(behind))];
  return (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
}

/** The colour of stacked layers on a white background. The top layer comes first. */
function blend([nearest, ...rest]: readonly (readonly number[])[]): readonly number[] {
  if (nearest === undefined) return [255, 255, 255];
  const [r = 0, g = 0, b = 0, alpha = 1] = nearest;
  const below = alpha === 1 ? [] : blend(rest);
  return [r, g, b].map((value, i) => value * alpha + (below[i] ?? 0) * (1 - alpha));
}

function luminance([r = 0, g = 0, b = 0]: readonly number[]): number {
  const linear = [r, g, b].map((value) => {
    const share = value / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  });
  const [red = 0, green = 0, blue = 0] = linear;
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
