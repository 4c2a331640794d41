import { Command } from 'commander';
import { planAttach } from '../../../features/by-hand/attach/plan.ts';
import { healAttached } from '../../../run/recording/heal-attached.ts';
import { journalFolder } from '../../../run/recording/journal-file.ts';
import { connect } from '../../connect-docker.ts';
import { wholeNumber } from '../../options/numbers.ts';
import { attachedAsJson, attachedLines, nextSteps } from './attached-lines.ts';
import { healedProjectLines } from './healed-project-lines.ts';
import { startCluster } from './start-cluster.ts';

interface AttachFlags {
  readonly project?: string;
  readonly name?: string;
  readonly seed?: number;
  readonly reports: string;
  readonly dryRun?: true;
  readonly json?: true;
}

/** `blackstart attach`: attaches to a running Compose project, to inject faults by hand. */
export function attachCommand(): Command {
  return new Command('attach')
    .option('--project <name>', 'the Compose project; no other container is touched')
    .option('--name <name>', 'cluster name for other commands (default: the project name)')
    .option('--dry-run', 'only list the containers that would be attached')
    .option('--seed <number>', 'seed for random targets such as `one` and `minority`', wholeNumber)
    .option('--reports <folder>', 'write the report into this folder', 'reports')
    .option('--json', 'print the attached containers as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (flags: AttachFlags) => {
      const { project: wanted, name, seed, reports, dryRun, json } = flags;
      const { docker } = await connect();
      // Heal faults that a dead process left active, so that they are not taken as the original
      // state.
      const healed = await healAttached(docker, journalFolder(process.env));
      const { asked, project } = await planAttach(docker, { project: wanted, name, seed, reports });
      if (json !== true) {
        console.log([...healedProjectLines(healed), ...attachedLines(project)].join('\n'));
      }
      if (dryRun === true) {
        if (json === true) console.log(JSON.stringify(attachedAsJson(project), null, 2));
        return;
      }
      // Only the image of the helper containers is needed.
      const { steady, detail } = await startCluster(asked, ['machine']);
      if (json === true) {
        const all = { name: asked.name, ...attachedAsJson(project), steady, detail };
        console.log(JSON.stringify(all, null, 2));
        return;
      }
      console.log(`attached to ${project.project} as ${asked.name}`);
      if (!steady) console.log(`  warning: not all containers are running: ${detail}`);
      for (const text of nextSteps(project)) console.log(`  ${text}`);
    });
}

const EXAMPLES = `
Examples:
  blackstart attach --project shop --dry-run    list the containers; change nothing
  blackstart attach --project shop
  blackstart load start requests url=http://web:80/
  blackstart fault pause db --for 20s
  blackstart down                               restore shop and write the report`;
