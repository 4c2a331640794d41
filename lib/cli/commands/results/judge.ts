import { Command, Option } from 'commander';
import { interruptibly } from '../../../core/async/signals.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { measures } from '../../../judge/measures/index.ts';
import { type Report, reportOf } from '../../../judge/verdict/report.ts';
import { concludeTrials, trialsReport } from '../../../report/console/trials.ts';
import { jsonReport } from '../../../report/json.ts';
import { junitReport } from '../../../report/junit.ts';
import { openMetricsReport } from '../../../report/metrics/openmetrics.ts';
import { consoleReport, markdownReport } from '../../../report/run/document.ts';
import { readHistoryFile } from '../../../run/recording/history-file.ts';
import { readAssertions } from '../../../run/selection/assertions-file.ts';
import { useColour } from '../../terminal/detect.ts';
import { coloured } from '../../terminal/printable.ts';

/** The formats of `--format`. Each prints the same content as the file in a run's folder. */
const formats: Readonly<Record<string, (report: Report) => string>> = {
  json: (report) => JSON.stringify(jsonReport(report), null, 2),
  junit: junitReport,
  markdown: markdownReport,
  openmetrics: (report) => openMetricsReport(report).trimEnd(),
};

/** `blackstart judge`: evaluates stored histories with the current measures. */
export function judgeCommand(exit: (code: number) => void): Command {
  return new Command('judge')
    .argument(
      '<history...>',
      'one or more history.jsonl files; several count as trials of one scenario',
    )
    .option('--expect <file>', 'check them against the assertions in this JSON or YAML file')
    .option('--verbose', 'print every assertion, the phases of each outage, and all evidence')
    .option('--json', 'print the result as JSON (a list for several histories)')
    .addOption(
      new Option('--format <name>', 'print the result of one history in this format')
        .choices(Object.keys(formats))
        .conflicts('json'),
    )
    .addHelpText('after', EXAMPLES)
    .action(async (paths: readonly string[], { json, expect, format, verbose }: JudgeFlags) => {
      assertOne(paths, format);
      const assertions = expect === undefined ? undefined : readAssertions(expect);
      const reports: Report[] = [];
      for (const path of paths) {
        const history = await readHistoryFile(path);
        reports.push(await interruptibly(() => reportOf(history, measures, assertions)));
      }
      const print = formats[format ?? ''];
      if (print !== undefined) {
        for (const report of reports) console.log(print(report));
      } else if (json === true) {
        const results = reports.map(jsonReport);
        console.log(JSON.stringify(results.length === 1 ? results[0] : results, null, 2));
      } else {
        const colour = useColour(process.stdout);
        for (const report of reports)
          console.log(coloured(consoleReport(report, { colour, verbose })));
        const scenarios = Map.groupBy(reports, ({ history }) => history.header.scenario);
        for (const trials of scenarios.values())
          if (trials.length > 1) console.log(`\n${trialsReport(trials)}`);
      }
      exit(concludeTrials(reports, json || print ? console.error : console.log));
    });
}

interface JudgeFlags {
  readonly expect?: string;
  readonly json?: true;
  readonly verbose?: true;
  readonly format?: string;
}

/** Rejects several histories with `--format`, because the concatenated output would be invalid. */
function assertOne(paths: readonly string[], format: string | undefined): void {
  if (format === undefined || paths.length === 1) return;
  throw new UsageError(`expected one history for --format ${format}, found ${paths.length}`, {
    hint: 'Evaluate them one at a time, or use --json to get a list.',
  });
}

const EXAMPLES = `
Examples:
  blackstart judge reports/latest/history.jsonl
  blackstart judge reports/latest/history.jsonl --expect limits.yaml
  blackstart judge reports/latest/history.jsonl --format markdown
  blackstart judge reports/*galera-kill/history.jsonl     combine all trials of a scenario`;
