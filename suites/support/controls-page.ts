import type { Cell, Control } from '../controls.ts';
import type { Claim } from './claims.ts';

/** The control matrix as a page, with what the suites claim, by the names of scenarios. */
export function controlsPage(
  controls: readonly Control[],
  claims: ReadonlyMap<string, Claim>,
): string {
  const cellsOf = (cells: readonly Cell[]) =>
    cells.map((cell) => wordsOf(cell, claims)).join('<br>') || '–';
  return [
    HEAD,
    '| known, and by whom | must be red | must be green |',
    '| --- | --- | --- |',
    ...controls.map(
      ({ truth, source, red, green, open }) =>
        `| ${truth} (${source})${open === undefined ? '' : `<br>*Not shown:* ${open}`} | ${cellsOf(red)} | ${cellsOf(green)} |`,
    ),
    '',
  ].join('\n');
}

const HEAD = `# The control matrix

What is known to go wrong, and what is known not to, by other evidence than this harness. A harness that does not see the first, or sees the second, is broken. Each cell is a test:
\`npm test -- --all\` runs them all, and \`npm test -- suites/<name>\` runs the suite in brackets.

*n of m red* counts the judged runs on the machine that this was developed on, until 2026-11-22, all versions together; cells without it had none. No red in m runs proves little: with 95 % confidence less than 3 / m.
This page is made from [suites/controls.ts](../suites/controls.ts), and a test sees that every cell claims what stands here.
`;

function wordsOf(cell: Cell, claims: ReadonlyMap<string, Claim>): string {
  if ('file' in cell) return `${cell.shows} (${cell.file})`;
  const { suite, scenario, seen } = cell;
  const { failsBy = [] } = claims.get(scenario) ?? {};
  const measures = failsBy.length === 0 ? '' : `: ${failsBy.join(', ')}`;
  const count = seen === undefined ? '' : `; ${seen.red} of ${seen.of} red`;
  return `\`${scenario}\`${measures} (${suite}${count})`;
}
