import { shortList } from '../../../core/text/short-list.ts';
import { environmentNotes } from '../controller/environment.ts';
import type { Inventory } from './inventory.ts';
import type { FoundFiles } from './provisioner.ts';

/** What Ansible lacked when it read the project. They are not yet masked. */
export const readingNotes = (
  { unread, gaps }: Inventory,
  { provisioner, keys }: Pick<FoundFiles, 'provisioner' | 'keys'>,
): readonly string[] => [
  ...unread.map((why) => `Ansible ignores the inventory ${why}`),
  ...gaps
    .slice(0, 1)
    .map(
      (why) =>
        `Without a network and machines, the command could not be read to its end, so \`$name\` may miss its variables. \`arguments\` can add them with -e. The reason: ${why}`,
    ),
  ...(keys.length === 0 ? [] : [`Ansible does not get your SSH keys: ${shortList(keys)}`]),
  ...environmentNotes(provisioner.environment),
];
