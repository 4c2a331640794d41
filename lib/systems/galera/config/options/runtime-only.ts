/**
 * Variables of 10.11 that work with `SET` but not in an option file, each with the equivalent
 * option if there is one. The server exits with "unknown variable", as it does for a setting of
 * another version, although these belong to this version.
 */
export const RUNTIME_ONLY_VARIABLES: ReadonlyMap<string, string | undefined> = new Map([
  ['tx_isolation', 'transaction_isolation'],
  ['tx_read_only', 'transaction_read_only'],
  ['time_zone', 'default_time_zone'],
  ['storage_engine', 'default_storage_engine'],
  ['character_set_connection', 'character_set_server'],
  ['character_set_database', 'character_set_server'],
  ['character_set_results', 'character_set_server'],
  ['collation_connection', 'collation_server'],
  ['collation_database', 'collation_server'],
  ['foreign_key_checks', undefined],
  ['unique_checks', undefined],
  ['sql_log_bin', undefined],
]);

const ANY = [...RUNTIME_ONLY_VARIABLES.keys()].join('|').replaceAll('_', '[-_]');

/** Matches the server's error for a setting that this version does not have in any form. */
export const UNKNOWN_SETTING = new RegExp(
  `unknown (?:variable|option) '(?:--)?(?!-|(?:${ANY})['=])([^'=]+)`,
);
