import { createInterface } from 'node:readline';
import { monotonicClock } from '../../../core/async/clock.ts';
import { findRestarts, passEvent } from '../../docker/api/container-events.ts';
import { demultiplex } from '../../docker/api/demultiplex.ts';
import { startIn } from '../../docker/api/exec.ts';
import type { Building } from '../../docker/docker-platform.ts';
import type { Guest } from '../machines/guest.ts';
import { AS_ORPHAN } from './journal.ts';
import { objectIn } from './relay.ts';

/** A request would start a Docker daemon that waits behind its socket. */
const FOLLOW = `while sleep 1; do
  systemctl -q is-active docker && docker events --filter event=start --filter event=die --format '{{json .}}'
done 2> /dev/null`;

/** Reports the restarts of the containers in a machine, until the machine ends. */
export async function followContainers({
  docker,
  guest: { container, machine },
  onRestart,
}: Pick<Building, 'docker' | 'onRestart'> & { readonly guest: Guest }): Promise<Disposable> {
  const { stream } = await startIn(
    docker.getContainer(container),
    ['sh', '-c', AS_ORPHAN, FOLLOW],
    monotonicClock,
  );
  const onEvent = findRestarts((service, exit) =>
    onRestart?.({ machine: machine.name, service, inner: true, ...exit }),
  );
  for (const input of demultiplex(docker, stream))
    createInterface({ input }).on('line', (line) => passEvent(objectIn(line), onEvent));
  return { [Symbol.dispose]: () => stream.destroy() };
}
