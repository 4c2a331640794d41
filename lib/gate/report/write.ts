import { join } from 'node:path';
import { writeResultFile } from '../../run/store/report-file.ts';
import { gateHtml, gateMarkdown } from './document.ts';
import { gateJson } from './json.ts';
import type { GateReport } from './report.ts';

export interface GateFiles {
  readonly html: string;
  readonly json: string;
  readonly summary: string;
  readonly patch: string;
}

/** Writes a gate's reports into its folder. */
export function writeGateReports(report: GateReport, folder: string): GateFiles {
  const files = gateFiles(folder);
  writeResultFile(files.html, gateHtml(report));
  writeResultFile(files.json, `${JSON.stringify(gateJson(report), null, 2)}\n`);
  writeResultFile(files.summary, gateMarkdown(report));
  writeResultFile(files.patch, `${report.changes.map(({ patch }) => patch).join('\n')}\n`);
  return files;
}

/** The paths of the reports in a gate's folder. */
export const gateFiles = (folder: string): GateFiles => ({
  html: join(folder, 'gate.html'),
  json: join(folder, 'gate.json'),
  summary: join(folder, 'summary.md'),
  patch: join(folder, 'candidate.diff'),
});
