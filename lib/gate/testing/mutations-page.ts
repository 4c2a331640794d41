import type { CatchTable } from '../mutations/catch-table.ts';
import { catchMarkdown } from '../mutations/report/markdown.ts';

/**
 * The text of docs/mutations.md: the latest results, including mutations that have not been run.
 */
export const mutationsPage = (table: CatchTable): string => `${HEAD}\n${catchMarkdown(table)}`;

const HEAD = `# What the gate catches

This page shows how [the gate](gate.md) judges test changes (mutations). Each one changes a single setting and is compared with the profile \`hardened\`. The project wrote these changes itself.
Predictions from the files do not affect these results.

- *Missed*: the gate passed a harmful change.
- *Mistaken*: the gate failed a harmless change, or failed a harmful one for the wrong reason.
- *Inconclusive*: the gate could not decide (\`open\` in JSON).
- *Not run*: the change has not been measured in its current form.

\`\`\`sh
npx blackstart gate --mutations --budget 60m            # run those without a verdict for an hour; the next call continues
npx blackstart gate --mutations --only galera-flush-0   # run one mutation
npx blackstart gate --mutations my-changes --suites my-suites   # your own changes and scenarios
\`\`\`

Exit codes: 0 all verdicts are correct, 1 some are missed or mistaken, 2 some are inconclusive or not run, 3 a gate ended with an error. Each change has a manifest in
[fixtures/mutations](../fixtures/mutations), which names the source for its expected effect ([how to add one](../CONTRIBUTING.md#add-a-mutation)). The results are in
[reports/sample/mutations.jsonl](../reports/sample/mutations.jsonl). A test checks that this page matches both.

A result is kept as long as its files and scenario are unchanged, **even if the gate itself has changed**. \`startedAt\` in the results file shows when it was measured. To measure all of them again,
give \`--results\` a new file; that takes hours on two cores. If a later gate uses all of its pairs and cannot decide, the change counts as inconclusive again.
`;
