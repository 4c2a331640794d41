import { formatScenarios, formatTallies, outcomeLabel } from '../mutations/report/format.ts';
import type { MutationTable } from '../mutations/table.ts';

/** The text of docs/reference/mutations.md with a new end: the latest totals, and the outcome of each mutation. */
export function mutationsPage(page: string, table: MutationTable): string {
  const [prose] = page.split('\n\n- harmful:');
  const totals = formatTallies(table).map((words) => `- ${words}`);
  const rows = table.rows.map((row) => {
    const { name, effect, kind } = row.mutation;
    const link = `[${name}](../../fixtures/mutations/${name}/mutation.yaml)`;
    const reason =
      row.result?.runs === 0 ? 'the files alone' : (row.result?.against.join(', ') ?? '');
    return `| ${link} | ${effect}: ${kind} | ${formatScenarios(row)} | ${outcomeLabel(row.outcome)} | ${reason} |`;
  });
  const columns = [
    '| mutation | kind | scenarios | outcome | reason |',
    '| --- | --- | --- | --- | --- |',
  ];
  return `${[prose, '', ...totals, '', ...columns, ...rows].join('\n')}\n`;
}
