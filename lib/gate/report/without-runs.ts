import { differenceLine } from '../../configuration/changes/difference.ts';
import { toConsole } from '../../report/document/console.ts';
import {
  brief,
  type Document,
  detail,
  list,
  nextStep,
  paragraph,
} from '../../report/document/document.ts';
import { toHtml } from '../../report/document/html.ts';
import { toMarkdown } from '../../report/document/markdown.ts';
import { writeResultFile } from '../../run/store/report-file.ts';
import { RUN_IT_AS_IT_IS } from '../diff/summary.ts';
import { type SyntaxCheck, syntaxLines } from '../diff/syntax/result.ts';
import type { VerdictWithoutRuns } from '../diff/verdict-without-runs.ts';
import { GATE_VERSION, gateExitCodes } from './json.ts';
import { type GateFiles, gateFiles } from './write.ts';

/** The report of a gate that ended without a run, in every output format. */
export type FilesVerdict = Readonly<Record<'console' | 'json' | 'markdown' | 'html', string>>;

/**
 * Formats a verdict without a run. Its message is one sentence, followed by one line for each
 * finding.
 */
export function filesVerdict(
  {
    verdict,
    message,
    differences,
    next: step = RUN_IT_AS_IT_IS,
  }: Omit<VerdictWithoutRuns, 'name' | 'verdict' | 'next'> & {
    readonly next?: string | undefined;
    readonly verdict: keyof typeof gateExitCodes;
  },
  syntax: readonly SyntaxCheck[] = [],
): FilesVerdict {
  const [sentence = '', ...findings] = message.split('\n').map((line) => line.trim());
  // The message already lists the rejected files.
  const checked = syntaxLines(syntax.filter(({ status }) => status !== 'refused'));
  const document: Document = {
    title: verdict === 'error' ? 'before the first run' : 'decided from the files, without a run',
    verdict: { kind: verdict, because: sentence },
    content: [
      detail(list(findings)),
      differences.length > 0 && brief(paragraph('differences:')),
      list(differences.map(differenceLine), { title: 'Differences', prefix: '  ' }),
      list(checked, { title: 'Syntax', prefix: '' }),
      brief(paragraph(`${verdict}: ${message}`)),
      ['unknown', 'error'].includes(verdict) && [
        brief(paragraph(`  next: ${step}`)),
        detail(nextStep(step)),
      ],
    ],
  };
  const value = {
    format: 'blackstart-gate',
    version: GATE_VERSION,
    verdict,
    because: message,
    exitCode: gateExitCodes[verdict],
    differences,
    syntax,
  };
  return {
    console: toConsole(document.content),
    json: JSON.stringify(value, null, 2),
    markdown: toMarkdown(document).trimEnd(),
    html: toHtml(document),
  };
}

/**
 * Writes the reports to the same paths as a gate with runs does, so that a pipeline always finds
 * them.
 */
export function writeFilesVerdict(reports: FilesVerdict, folder: string): Omit<GateFiles, 'patch'> {
  const files = gateFiles(folder);
  writeResultFile(files.html, reports.html);
  writeResultFile(files.json, `${reports.json}\n`);
  writeResultFile(files.summary, `${reports.markdown}\n`);
  return files;
}
