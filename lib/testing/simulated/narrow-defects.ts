/** A defect that shows only if a second fault hits one node in a short window of a recovery. */
export interface NarrowDefect {
  readonly name: string;
  /** The public report that it is modelled on. The window and the log lines are our own. */
  readonly source?: string;
  readonly node: 'restarted node' | 'donor' | 'joiner' | 'voter' | 'new primary';
  /** `crash` is a SIGKILL or a power cut. A clean stop triggers no defect. */
  readonly fault: 'crash' | 'power cut';
  readonly windowMs: number;
  /** The measures that show the damage. */
  readonly measures: readonly string[];
}

/** The defects of the recovering cluster, on which searches are compared. */
export const narrowDefects = [
  // etcd saved its consistent index outside the transaction that applied the entries. A member
  // that was killed between the two skipped those entries. Here, that happens in the log replay.
  {
    name: 'index-before-apply',
    source: 'https://github.com/etcd-io/etcd/issues/13766',
    node: 'restarted node',
    fault: 'crash',
    windowMs: 300,
    measures: ['lost-writes', 'divergence'],
  },
  // A joiner of Percona XtraDB Cluster waited forever if its donor was killed in a state transfer.
  // Here, only the last part of the transfer is affected, while the donor holds its backup lock.
  {
    name: 'joiner-waits-forever',
    source: 'https://github.com/percona/galera/pull/191',
    node: 'donor',
    fault: 'crash',
    windowMs: 250,
    measures: ['unhealthy'],
  },
  // ClickHouse Keeper did not sync the directory after it had completed a snapshot. After a power
  // cut, it deleted that snapshot as incomplete, and refused to start.
  {
    name: 'directory-not-synced',
    source: 'https://github.com/ClickHouse/ClickHouse/issues/111339',
    node: 'joiner',
    fault: 'power cut',
    windowMs: 200,
    measures: ['nodes-down'],
  },
  // A Raft node that restarts without its vote votes twice in a term, which then has two leaders.
  // The report describes that sequence. A reply says that the library does save the vote.
  {
    name: 'vote-not-saved',
    source: 'https://github.com/datatechnology/cornerstone/issues/65',
    node: 'voter',
    fault: 'crash',
    windowMs: 150,
    measures: ['two-primaries'],
  },
  // A new primary acknowledges writes from its page cache until its first log segment is open.
  {
    name: 'early-acknowledgement',
    node: 'new primary',
    fault: 'power cut',
    windowMs: 350,
    measures: ['lost-writes'],
  },
] as const satisfies readonly NarrowDefect[];

export type DefectName = (typeof narrowDefects)[number]['name'];
