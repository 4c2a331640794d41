import type { Cell, Control } from './controls.ts';
import type { ExpectedResult } from './scenario-test.ts';

/** Renders the control matrix as Markdown. The map has the expected results by scenario name. */
export function controlsPage(
  controls: readonly Control[],
  expectedResults: ReadonlyMap<string, ExpectedResult>,
): string {
  const cellsOf = (cells: readonly Cell[]) =>
    cells.map((cell) => formatCell(cell, expectedResults)).join('<br>') || '–';
  return [
    HEAD,
    '| known behaviour (source) | must fail | must pass |',
    '| --- | --- | --- |',
    ...controls.map(
      ({ truth, source, red, green, open }) =>
        `| ${truth} (${source})${open === undefined ? '' : `<br>*Not shown:* ${open}`} | ${cellsOf(red)} | ${cellsOf(green)} |`,
    ),
    '',
  ].join('\n');
}

const HEAD = `# The control matrix

These failures, and their absence, are known from sources other than this harness. A harness that does not reproduce them is broken. Each cell is a test:
\`npm test -- --all\` runs them all, and \`npm test -- suites/<name>\` runs the suite in brackets.

*n of m failed* counts the judged runs on the development machine up to 2026-11-22, across all versions. Cells without it had no such runs. No failure in m runs proves little: with 95 % confidence, the failure rate is below 3 / m.
This page is generated from [suites/support/controls.ts](../suites/support/controls.ts). A test checks that every cell matches its suite.
`;

function formatCell(cell: Cell, expectedResults: ReadonlyMap<string, ExpectedResult>): string {
  if ('file' in cell) return `${cell.shows} (${cell.file})`;
  const { suite, scenario, seen } = cell;
  const { failsBy = [] } = expectedResults.get(scenario) ?? {};
  const measures = failsBy.length === 0 ? '' : `: ${failsBy.join(', ')}`;
  const count = seen === undefined ? '' : `; ${seen.red} of ${seen.of} failed`;
  return `\`${scenario}\`${measures} (${suite}${count})`;
}
