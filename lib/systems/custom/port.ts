import { listenersIn } from '../../core/cluster/listening-sockets.ts';
import type { Service } from '../../core/cluster/service.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import { untilAccepts } from '../../core/model/forming.ts';
import type { FormOptions } from '../../core/model/system.ts';

/** The wait for a node that already responds to polls, but not yet on its port. */
const WITHIN_MS = 5_000;

/**
 * Waits until a node of a custom product accepts connections on the port of its definition. Faults
 * use that port to verify that the node died and came back.
 *
 * @throws HarnessError that names the machine, the port, and where it listens instead
 */
export async function untilPortAccepts(
  service: Service,
  { withinMs = WITHIN_MS, ...options }: FormOptions & { readonly withinMs?: number },
): Promise<void> {
  const { machine, name, port } = service;
  if (port === undefined) return;
  try {
    await untilAccepts(service, port, { ...options, withinMs });
  } catch (error) {
    if (!(error instanceof HarnessError) || error.code !== 'TIMEOUT') throw error;
    const found = await listening(service, port).catch(messageOf);
    throw new HarnessError(
      'PORT',
      `${machine}: cannot connect to port ${port}, which the definition of ${name} gives as 'port'; ${found}`,
      {
        hint: `'port' is where each node of ${name} accepts connections once it is up, from other machines too. Faults use it to verify that the node died and came back.`,
        cause: error,
      },
    );
  }
}

/** Describes the ports that the node listens on, according to its kernel. */
async function listening(service: Service, wanted: number): Promise<string> {
  const { output } = await service.exec(['cat', '/proc/net/tcp', '/proc/net/tcp6']);
  const found = listenersIn(output);
  if (found.some(({ port, isLocal }) => port === wanted && isLocal)) {
    return 'it listens on that port for local connections only (127.0.0.1)';
  }
  const open = found.filter(({ isLocal }) => !isLocal).map(({ port }) => port);
  if (open.length === 0) return 'it listens on no port';
  return `it listens on ${[...new Set(open)].toSorted((one, other) => one - other).join(', ')}`;
}
