import { join } from 'node:path';
import { packageFolder } from '../../core/package-folder.ts';
import { changedExample } from './example-repository.ts';
import { runInProcess } from './run-in-process.ts';

export const ANSIBLE_EXAMPLES = join(packageFolder, 'examples', 'ansible');

/** Gates a change of an example, and resolves to its gate.json. The tests share the provisioned baselines. */
export async function gateAnsibleExample(
  name: string,
  change: string,
  ...argv: readonly string[]
): Promise<unknown> {
  const cwd = await changedExample(ANSIBLE_EXAMPLES, name, change);
  const { stdout, stderr } = await runInProcess(['gate', '--baseline', 'HEAD', '--json', ...argv], {
    cwd,
  });
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout);
}
