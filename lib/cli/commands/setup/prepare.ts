import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { packageFolder } from '../../../core/package-folder.ts';
import { setUp } from '../../../engine/setup/set-up.ts';
import { onInterruption } from '../../interruption.ts';
import { showActivity } from '../../terminal/activity.ts';

/** `blackstart prepare`: does the set-up in advance that the first runs would otherwise do. */
export function prepareCommand(): Command {
  return new Command('prepare')
    .option('--json', 'print the image tags as JSON')
    .addHelpText(
      'after',
      '\nExamples:\n  blackstart prepare      for example before a nightly run, or before working offline',
    )
    .action(async ({ json }: { readonly json?: true }) => {
      using interruption = onInterruption((words) => console.error(`\n${words}`));
      using activity = showActivity();
      const folder = join(packageFolder, 'images');
      const names = readdirSync(folder).filter((name) =>
        existsSync(join(folder, name, 'Dockerfile')),
      );
      const { images } = await setUp({
        images: names,
        folder,
        env: process.env,
        progress: activity.progress,
        confirm: activity.confirm,
        signal: interruption.signal,
      });
      activity[Symbol.dispose]();
      if (json === true)
        console.log(JSON.stringify({ images: Object.fromEntries(images) }, null, 2));
      else for (const tag of images.values()) console.log(tag);
      if (json !== true)
        console.log('\nEverything is ready. Next: blackstart doctor, blackstart list');
    });
}
