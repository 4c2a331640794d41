import { products } from '../../../clusters/built-in/index.ts';

/** The table in docs/reference/advice.md: what `advise` can suggest for each system. */
export function adviceTable(): string {
  const rows = products.flatMap(({ name: system, recovery }) => [
    ...(recovery?.timers ?? []).flatMap(({ program, name, advice }) =>
      advice === undefined
        ? []
        : `| ${system} | \`${name}\` (${program}) | ${advice.values.join(', then ')} | ${advice.risk} | ${advice.source} |`,
    ),
    ...(recovery?.blockers ?? []).map(
      ({ setting, what, risk, source }) =>
        `| ${system} | \`${setting}\` | ${what} | ${risk} | ${source} |`,
    ),
  ]);
  return [
    '| system | setting | advice | risk | source |',
    '| --- | --- | --- | --- | --- |',
    ...rows,
  ].join('\n');
}
