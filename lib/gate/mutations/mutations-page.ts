import { catchMarkdown } from './catch-markdown.ts';
import type { CatchTable } from './catch-table.ts';

/** docs/mutations.md: the catch table as it was measured last, with what was not run yet. */
export const mutationsPage = (table: CatchTable): string => `${HEAD}\n${catchMarkdown(table)}`;

const HEAD = `# What the gate catches

[The gate](gate.md), put to the test: changes of one setting each, held against the profile \`hardened\`, and what it said of them. *Missed* is a harmful change that it passed; *mistaken* a harmless
one that it failed, or a harmful one that it failed for another reason; *open* one of which it could not tell; *not run* one that was not measured as it is now. What the files foretell decides nothing
here.

\`\`\`sh
npx blackstart gate --mutations --budget 60m            # what is open or not run, for an hour; the next call goes on
npx blackstart gate --mutations --only galera-flush-0   # this one
npx blackstart gate --mutations my-changes --suites my-suites   # changes of your own, on scenarios of your own
\`\`\`

Exit codes: 0 all as they should be, 1 some missed or mistaken, 2 some open or not run, 3 a gate broke. Each change has a manifest in [fixtures/mutations](../fixtures/mutations), which names the
source of what it costs ([how to add one](../CONTRIBUTING.md#add-a-mutation)); what was measured is in [reports/sample/mutations.jsonl](../reports/sample/mutations.jsonl). A test holds this page equal
to both.

A result is kept for as long as its files and scenario are the same, **also when the gate has changed since**: \`startedAt\` in that file says when each was measured. With \`--results\` and a new file
all are measured anew, which takes hours on two cores. A later gate that had all of its pairs and could not tell makes a change open again.
`;
