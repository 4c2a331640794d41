import { Command } from 'commander';
import { removeCheckouts } from '../../../clusters/project/revision.ts';
import { silent } from '../../../core/async/progress.ts';
import { removeUnmasked } from '../../../core/user-files/unmasked-copies.ts';
import { hostNames } from '../../../history/stored-names.ts';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { findLeftovers } from '../../../platforms/docker/cleanup/leftovers.ts';
import { removeAbandonedBases } from '../../../platforms/docker/images/local-base.ts';
import { platforms } from '../../../platforms/index.ts';
import { cleanUpDead } from '../../../tools/by-hand/clean-up-dead.ts';
import { connectOrStart } from '../../connect-docker.ts';
import { allHealed, healedProjectLines } from '../cluster/healed-project-lines.ts';

/** `blackstart clean`: removes what earlier runs left behind, and nothing else. */
export function cleanCommand(exit: (code: number) => void): Command {
  return new Command('clean')
    .option(
      '--cache',
      'also remove the cached disks of provisioned machines, the gate’s checkouts, and unmasked files',
    )
    .option('--json', 'print what was removed as JSON')
    .addHelpText(
      'after',
      '\nExamples:\n  blackstart clean\n\nRemoves the containers, networks, volumes, disks, mounts and loop devices of earlier runs,\nand heals the faults that they left in attached projects. Runs in progress are not touched.',
    )
    .action(async ({ json, cache }: { readonly json?: true; readonly cache?: true }) => {
      const { docker } = await connectOrStart();
      await removeAbandonedBases();
      const { healed, removed, reported } = await cleanUpDead(docker, {
        env: process.env,
        progress: silent,
        kept: 'remove',
      });
      for (const platform of platforms)
        (await platform.load()).clean?.(process.env, { cache: cache ? 'clear' : 'keep' });
      removeUnmasked(cache ? 'all' : 'orphans');
      const left = await findLeftovers(docker);
      // A replay of a baseline needs its checkout too.
      if (cache && left.every(({ owner }) => owner !== 'alive')) removeCheckouts();
      exit(allHealed(healed) ? 0 : exitCodes.error);
      if (json === true) {
        console.log(JSON.stringify(hostNames.toStored({ healed, removed, left }), null, 2));
        return;
      }
      for (const line of healedProjectLines(healed)) console.log(line);
      for (const { run, containers, diskStores, networks, loops } of removed) {
        const count = containers.length + diskStores.length;
        console.log(
          `removed run ${run}: ${count} containers, ${networks.length} networks, ${loops.length} loop devices`,
        );
      }
      for (const { run, owner } of left) {
        const why =
          owner === 'alive' ? 'it is still running' : 'it belongs to another host or Docker daemon';
        console.log(`kept run ${run}: ${why}`);
      }
      for (const { cluster, result } of reported) {
        const report = result === undefined ? 'nothing was recorded' : result.files.html;
        console.log(`closed ${cluster.name}, whose daemon is gone: ${report}`);
      }
      if (cache) console.log('removed the cached disks that no run uses');
      else if (healed.length + removed.length + left.length + reported.length === 0)
        console.log('nothing to remove');
    });
}
