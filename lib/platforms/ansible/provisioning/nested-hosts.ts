import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortList } from '../../../core/text/wording.ts';
import { type Booted, inGuest } from './booted.ts';

/** Prints the addresses of each network namespace besides the machine's own. A process may exit meanwhile. */
const INNER_ADDRESSES = `stat -Lc '%i %n' /proc/[0-9]*/ns/net | sort -unk1,1 | while read -r _ path; do
  [ "$path" -ef /proc/1/ns/net ] || grep -B1 '/32 host LOCAL' "\${path%ns/net}net/fib_trie" || true
done`;

/**
 * Finds the hosts of the inventory that provisioning has created as containers. Each is also a machine of its own,
 * which would survive the power cut of the machine with that container.
 *
 * @throws UsageError if there is one
 */
export async function refuseNestedHosts({ docker, guests, plan }: Booted): Promise<void> {
  const names = guests.map(({ machine }) => machine.name);
  const found = await allAfterSettled(
    guests.map(async (guest) => {
      const purpose = 'list the addresses of the containers';
      const words = (await inGuest(docker, guest, { purpose, script: INNER_ADDRESSES })).split(
        /\s/,
      );
      return plan.namespaces
        .filter(({ id }) => names.includes(id) && id !== guest.machine.name)
        .flatMap(({ id, interfaces }) =>
          interfaces
            .filter(({ address }) => words.includes(address))
            .map(({ address }) => `${id} (${address}) in ${guest.machine.name}`),
        );
    }),
  );
  if (found.flat().length === 0) return;
  throw new UsageError(
    `expected hosts that are servers, found containers with their addresses: ${shortList(found.flat())}`,
    {
      hint: 'Install their services on the hosts themselves. See docs/reference/ansible-machines.md#containers-in-a-machine.',
    },
  );
}
