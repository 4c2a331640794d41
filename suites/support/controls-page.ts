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
        `| ${truth} (${source})${open === undefined ? '' : `<br>*Note:* ${open}`} | ${cellsOf(red)} | ${cellsOf(green)} |`,
    ),
    '',
  ].join('\n');
}

const HEAD = `# The control matrix

This page lists the tests of Blackstart itself. Each row is a behaviour that is known from the source in brackets. If
Blackstart does not reproduce it, Blackstart is broken.

- **must fail** lists the scenarios that must show the failure, each with the measures that must fail.
- **must pass** lists similar scenarios in which the failure must not occur.

Each entry is a test, with its suite or its test file in brackets. \`npm test -- --all\` and \`npm test -- --release\`
together run all of them.
\`npm test -- suites/galera/power\` runs the suite \`galera/power\`.

This page is generated from [suites/support/controls.ts](../../suites/support/controls.ts). A test checks that every entry
matches its suite.

## The ledger

The ledger is a minimal built-in server that appends numbers to a file, with or without \`fsync\`. Its correct results are
known in advance: without \`fsync\`, a power cut must lose writes, and a kill must not. The scenarios \`ledger-*\` therefore
test the faults and the measures, independently of any real product.

## The matrix
`;

function formatCell(cell: Cell, expectedResults: ReadonlyMap<string, ExpectedResult>): string {
  if ('file' in cell) return `${cell.shows} (${cell.file})`;
  const { suite, scenario } = cell;
  const { failsBy = [] } = expectedResults.get(scenario) ?? {};
  const measures = failsBy.length === 0 ? '' : `: ${failsBy.join(', ')}`;
  return `\`${scenario}\`${measures} (${suite})`;
}
