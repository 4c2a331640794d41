import type { Host } from '../../core/cluster/machine.ts';
import {
  CAUGHT_UP,
  onConnection,
  openSqlClient,
  readFrom,
  type SqlAccess,
} from '../../protocols/mysql/access.ts';

/** A proxy in front of the nodes, to which clients connect instead. */
export interface ClientProxy {
  readonly name: string;
  /** The proxy's address, given the machines of the nodes. */
  readonly address: (machines: readonly Host[]) => string;
}

/** Access to the nodes of our own image, directly or through a proxy. */
export const galeraAccess = (through?: ClientProxy): SqlAccess => ({
  open: (machines, options, client) =>
    through === undefined
      ? openSqlClient(machines, options, client)
      : openSqlClient([{ name: through.name, address: through.address(machines) }], options, {
          ...client,
          nameQuery: 'SELECT @@wsrep_node_name',
        }),
  onWriter: async ([first], work) => {
    if (first === undefined) throw new RangeError('galera runs on no machine');
    return onConnection(first, work);
  },
  onCaughtUp: (machine, work) =>
    readFrom(machine, async (sql) => {
      await sql.query(CAUGHT_UP);
      return work(sql);
    }),
});
