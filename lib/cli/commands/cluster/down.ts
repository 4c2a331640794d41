import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { silent } from '../../../core/async/progress.ts';
import { receivedError } from '../../../core/errors/errors.ts';
import { postponeWriteError } from '../../../core/errors/write-errors.ts';
import type { Report } from '../../../judge/verdict/report.ts';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { NOTES_SERVICE } from '../../../model/cluster/attached-project.ts';
import { jsonReport } from '../../../report/json.ts';
import { consoleReport } from '../../../report/run/document.ts';
import type { RecordedRun } from '../../../run/record-run.ts';
import { judgeRecorded } from '../../../run/report-run.ts';
import { cleanUpDead } from '../../../tools/by-hand/clean-up-dead.ts';
import { type Cluster, findCluster, removeClusterState } from '../../../tools/by-hand/clusters.ts';
import { sendRequest } from '../../../tools/by-hand/daemon/client.ts';
import { sessionOf } from '../../../tools/by-hand/session-of.ts';
import { connectOrStart } from '../../connect-docker.ts';
import { showActivity } from '../../terminal/activity.ts';
import { useColour } from '../../terminal/detect.ts';
import { printPage } from '../../terminal/print-page.ts';
import { coloured } from '../../terminal/printable.ts';
import { healedProjectLines } from './healed-project-lines.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

interface DownFlags extends ClusterFlags {
  readonly json?: true;
}

/** `blackstart down`: ends a manual session and prints its report. */
export function downCommand(exit: (code: number) => void): Command {
  return new Command('down')
    .addOption(nameOption())
    .option('--json', 'print the results as JSON')
    .addHelpText('after', '\nExamples:\n  blackstart down\n  blackstart down --name five')
    .action(async ({ name, json }: DownFlags) => {
      const cluster = findCluster(name, process.env);
      const recorded = await takeDown(cluster);
      const restored = await sessionOf(cluster.spec).checkRestored?.(
        (await connectOrStart()).docker,
      );
      if (recorded === undefined) {
        console.log(`${cluster.name} was removed; nothing had been recorded`);
      } else {
        const { folder, unwritten } = recorded;
        postponeWriteError(unwritten && receivedError(unwritten.error));
        const report = await judgeRecorded(recorded);
        if (json === true) console.log(JSON.stringify(jsonReport(report), null, 2));
        else print(report, folder);
        if (restored) for (const note of notesOf(report)) console.error(`  ${note}`);
        exit(report.verdict.kind === 'error' ? exitCodes.error : 0);
      }
      // This goes to standard error, because with --json standard output has only the report.
      if (restored) console.error(`  ${restored.message}`);
      if (restored?.isRestored === false) exit(exitCodes.error);
    });
}

/** The steps that were taken to restore an attached project. */
function notesOf({ history: { events } }: Report): readonly string[] {
  const final = events.of('phase').find(({ phase }) => phase === 'final');
  return events
    .of('log')
    .filter(({ t, service }) => service === NOTES_SERVICE && final !== undefined && t >= final.t)
    .map(({ machine, line }) => `${machine}: ${line}`);
}

/** Takes a cluster down. Returns its run, or undefined if the run never started. */
async function takeDown(cluster: Cluster): Promise<RecordedRun | undefined> {
  using activity = showActivity();
  switch (cluster.state) {
    case 'alive':
      return await sendRequest(cluster, { order: 'down' }, activity.progress);
    case 'ended': {
      removeClusterState(cluster.place);
      const folder = cluster.daemon?.folder;
      return folder === undefined || !existsSync(folder)
        ? undefined
        : { folder, unwritten: cluster.ended?.unwritten };
    }
    case 'dead': {
      activity.progress(`the daemon of ${cluster.name} is gone: removing its leftovers`);
      const { docker } = await connectOrStart();
      const surroundings = { env: process.env, progress: silent, kept: 'leave' } as const;
      const { reported, healed } = await cleanUpDead(docker, surroundings);
      for (const line of healedProjectLines(healed)) console.error(line);
      return reported.find((one) => one.cluster.name === cluster.name)?.result;
    }
  }
}

function print(report: Report, folder: string): void {
  console.log(coloured(consoleReport(report, { colour: useColour(process.stdout) })));
  printPage('report', join(folder, 'report.html'));
}
