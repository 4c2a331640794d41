import { monotonicClock } from '../../core/async/clock.ts';
import type { Host } from '../../core/cluster/machine.ts';
import type { Watcher } from '../../core/model/system.ts';
import type { Connector } from '../connector.ts';
import type { Sql } from '../sql/access.ts';
import { fetchStatus, observer, streamsAfterRun } from './status.ts';
import { type StreamProbe, streamProber } from './stream-probe.ts';

const PROBE_PAUSE_MS = 2_000;

/** The probes of one standby, for as long as it runs and has no WAL receiver. */
interface Probing {
  /** The connection of the polls. A new one may follow a restart. */
  readonly sql: Sql;
  dueAt: number;
  latest?: StreamProbe | undefined;
}

/** Polls the nodes of one cluster. A standby that will not stream during the run is probed in the background. */
export function postgresqlWatch({ watch, use }: Connector<Sql>): (machine: Host) => Watcher {
  const observe = observer(monotonicClock);
  return (machine) => {
    const probe = streamProber();
    let probing: Probing | undefined;
    return watch(async (sql, server) => {
      const refresh = async (own: Probing): Promise<void> => {
        own.dueAt = Number.POSITIVE_INFINITY;
        own.latest = await use(server, machine, probe).catch(() => undefined);
        own.dueAt = monotonicClock.now() + PROBE_PAUSE_MS;
      };
      const status = await fetchStatus(sql);
      if (!streamsAfterRun(status)) probing = undefined;
      else if (probing?.sql !== sql) probing = { sql, dueAt: 0 };
      if (probing && monotonicClock.now() >= probing.dueAt) void refresh(probing);
      return observe(server.machine, status, probing?.latest);
    })(machine);
  };
}
