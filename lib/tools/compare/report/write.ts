import { join } from 'node:path';
import type { VerdictKind } from '../../../judge/verdict/verdict.ts';
import { toHtml } from '../../../report/document/html.ts';
import { toMarkdown } from '../../../report/document/markdown.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import type { ComparisonResults } from '../results.ts';
import { comparisonDocument } from './document.ts';
import { COMPARISON_STYLE } from './plots.ts';

/** Writes the reports of a comparison into its folder. Returns the JSON, and the path of the page. */
export function writeComparison(
  results: ComparisonResults,
  { folder, verdict }: { readonly folder: string; readonly verdict: VerdictKind },
): { readonly json: string; readonly page: string } {
  const json = JSON.stringify({ verdict, ...results }, null, 2);
  const document = comparisonDocument(results);
  const page = join(folder, 'compare.html');
  writeResultFile(join(folder, 'compare.json'), `${json}\n`);
  writeResultFile(join(folder, 'compare.md'), toMarkdown(document));
  writeResultFile(page, toHtml(document, { style: COMPARISON_STYLE }));
  return { json, page };
}
