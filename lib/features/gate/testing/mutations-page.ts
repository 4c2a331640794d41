import { formatTallies, outcomeLabel } from '../mutations/report/format.ts';
import type { MutationTable } from '../mutations/table.ts';

/** The text of docs/mutations.md: the latest totals, and the mutations by their outcome. */
export function mutationsPage(table: MutationTable): string {
  const totals = formatTallies(table).map((words) => `- ${words}`);
  const groups = [...Map.groupBy(table.rows, ({ outcome }) => outcome)].map(([outcome, rows]) => {
    const links = rows.map(
      ({ mutation: { name } }) => `[${name}](../fixtures/mutations/${name}/mutation.yaml)`,
    );
    return `**${outcomeLabel(outcome)}:**\n${links.join(',\n')}`;
  });
  return `${[HEAD, totals.join('\n'), ...groups].join('\n\n')}\n`;
}

const HEAD = `# What the gate catches

This page shows how [the gate](gate.md) judges a set of test changes, called *mutations*. The gate must fail each
harmful mutation, and pass each harmless one. A mutation changes one setting or one scenario option, and is compared
with the profile \`hardened\`.

**This is not an independent benchmark.** The project wrote these changes itself, and they are model-labelled: a
language model chose each change and labelled it as harmful or harmless. The results do not show how the gate does on
other changes.

## Run the mutations

\`\`\`sh
blackstart gate --mutations --budget 60m            # run for an hour; the next call continues with the rest
blackstart gate --mutations --only galera-flush-0   # run one mutation
blackstart gate --mutations my-changes --suites my-suites   # your own changes and scenarios
\`\`\`

A harmful change is *caught* if the gate fails it, and *missed* if it passes. A failure of a harmless change, or for the
wrong reason, is *mistaken*. If the gate cannot decide, the mutation is *inconclusive* (\`open\` in JSON).

The command has the [exit code](concepts.md#verdict) of \`fail\` if a mutation is missed or mistaken. Otherwise it has
that of \`error\` if a gate ended with an error, and that of \`unknown\` if a mutation is inconclusive or not run.

A result is kept while its files and its scenario are unchanged, even if the gate has changed. To measure everything
again, which takes hours, give \`--results\` a new file. You can also [add a mutation](../CONTRIBUTING.md#add-a-mutation).

## Results

**The totals below are not those of today's gate.** Only 7 results were measured with repeated
faults on one cluster. The other 91 are from an earlier gate, which could fail a change after one or two pairs of runs,
and did so 42 times. Today's gate needs four pairs to show a loss. Its times are in [the gate's page](gate.md).

Each name links to the change, its expected effect and the source for that. In a checkout,
\`blackstart gate --mutations --table-only --results reports/sample/mutations.jsonl\` prints the measurements.`;
