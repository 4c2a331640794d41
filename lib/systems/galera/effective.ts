import { answered } from '../../core/answered.ts';
import type { Effective } from '../../core/effective.ts';
import type { Texts } from '../../core/found-setting.ts';
import { connectSql } from '../clients/mariadb.ts';

/** Every node has the same files: the first one is asked. */
export const galeraEffective: Effective = {
  ask: async ([node], { withinMs }) => {
    if (node === undefined) throw new RangeError('no node to ask');
    const sql = await connectSql(node, withinMs);
    try {
      return optionFile(await answered(node.name, withinMs, sql.query('SHOW GLOBAL VARIABLES')));
    } finally {
      sql.destroy();
    }
  },
  foretells:
    /^(evs\.(suspect|inactive)_timeout|evs\.\w+_period|pc\.recovery|innodb_flush_log_at_trx_commit)$/,
  passesOver: /unknown (?:variable|option) '(?:--)?(loose[-_][^'=]+)|'([\w-]+)' was removed/,
};

/** Variables that have another name as an option. */
const OPTIONS: Readonly<Record<string, string>> = {
  tx_isolation: 'transaction_isolation',
  tx_read_only: 'transaction_read_only',
};

/**
 * Sets of words, told in an order of their own or with all that was not named; and names of files, told as a switch.
 * What MariaDB does not know in them, it does not start with.
 */
const TOLD_OTHERWISE =
  /^(sql_mode|old_mode|optimizer_switch|log_bin(_index)?|(myisam|aria)_recover_options|wsrep_mode|log_slow_filter|log_(slow_)?disabled_statements)$/;

/** Variables as an option file has them. */
export function optionFile(rows: readonly (readonly unknown[])[]): Texts {
  const lines = rows
    .map(([name, value]) => [String(name), String(value)] as const)
    .filter(([name]) => !TOLD_OTHERWISE.test(name))
    .map(([name, value]) => `${OPTIONS[name] ?? name} = ${quoted(value)}`);
  return new Map([['told.cnf', `[mysqld]\n${lines.join('\n')}\n`]]);
}

const quoted = (value: string): string =>
  `"${value.replaceAll(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;
