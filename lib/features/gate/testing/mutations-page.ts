import { mutationsMarkdown } from '../mutations/report/markdown.ts';
import type { MutationTable } from '../mutations/table.ts';

/**
 * The text of docs/mutations.md: the latest results, including mutations that have not been run.
 */
export const mutationsPage = (table: MutationTable): string =>
  `${HEAD}\n${mutationsMarkdown(table)}`;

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

Each mutation has one of these outcomes. It depends on the gate's verdict and its evidence, not on a prediction.

| outcome | meaning |
| --- | --- |
| caught | The gate failed a harmful change. |
| passed | The gate passed a harmless change. |
| missed | The gate passed a harmful change. |
| mistaken | The gate failed a harmless change, or failed a harmful one for the wrong reason. |
| inconclusive | The gate could not decide (\`open\` in JSON). |
| not run | The change has not been measured in its current form. |

The command has the [exit code](concepts.md#verdict) of \`fail\` if a mutation is missed or mistaken. Otherwise it has
that of \`error\` if a gate ended with an error, and that of \`unknown\` if a mutation is inconclusive or not run.

Each mutation has a manifest in [fixtures/mutations](../fixtures/mutations), which names the source for its expected
effect. [CONTRIBUTING.md](../CONTRIBUTING.md#add-a-mutation) explains how to add one.

## Results

The results are stored in [reports/sample/mutations.jsonl](../reports/sample/mutations.jsonl). A test checks that this
page matches that file and the manifests.

A result is kept as long as its files and its scenario are unchanged, **even if the gate itself has changed**.
\`startedAt\` in the results file shows when it was measured. If a later gate uses all of its pairs and cannot decide, the
mutation counts as inconclusive again. To measure all mutations again, give \`--results\` a new file. That takes hours on
two cores.

**The totals below are not those of today's gate.** Only the 7 results from 2026-12-29 on were measured with repeated
faults on one cluster. The other 91 are from an earlier gate, which could fail a change after one or two pairs of runs,
and did so 42 times. Today's gate needs four pairs to show a loss. Its times are in [the gate's page](gate.md).

In the tables, the name of each mutation is followed by its category and its scenario.
`;
