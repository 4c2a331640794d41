/**
 * Options whose values are case-insensitive keywords. These are the options of 10.11 whose value
 * `mariadbd --<name>=<value> --help --verbose` normalizes, plus storage engines and character sets.
 */
const KEYWORD_OPTIONS = new Set(
  `
  alter_algorithm aria_group_commit aria_log_purge_type aria_recover_options aria_stats_method
  aria_sync_log_dir binlog_checksum binlog_format binlog_row_image binlog_row_metadata
  character_set_server collation_server column_compression_zlib_strategy completion_type
  concurrent_insert default_storage_engine delay_key_write event_scheduler histogram_type
  init_rpl_role innodb_change_buffering innodb_checksum_algorithm innodb_compression_algorithm
  innodb_deadlock_report innodb_default_row_format innodb_encrypt_tables innodb_flush_method
  innodb_instant_alter_column_allowed innodb_linux_aio innodb_stats_method
  log_disabled_statements log_output log_slow_disabled_statements log_slow_filter
  myisam_recover_options myisam_stats_method note_verbosity old_alter_table old_mode
  optimizer_adjust_secondary_key_costs optimizer_switch plugin_maturity query_cache_type
  replicate_events_marked_for_skip rpl_semi_sync_master_wait_point secure_timestamp
  slave_ddl_exec_mode slave_exec_mode slave_parallel_mode slave_run_triggers_for_rbr sql_mode
  thread_handling thread_pool_priority transaction_isolation updatable_views_with_limit
  use_stat_tables wsrep_certification_rules wsrep_debug wsrep_forced_binlog_format wsrep_mode
  wsrep_reject_queries wsrep_trx_fragment_unit
`
    .trim()
    .split(/\s+/),
);

/** Keyword options that take a set of keywords in any order. */
const KEYWORD_SETS =
  /^(log_(slow_)?(disabled_statements|filter|output)|myisam_recover_options|note_verbosity|old_mode|sql_mode)$/;

/** Character sets and collations. utf8 is an old name for utf8mb3. */
const CHARSET_OPTIONS = /^(character_set|collation)_/;

/** Normalizes the value of a keyword option. Other values are returned unchanged. */
export function normalizeKeywords(option: string, value: string): string {
  if (!KEYWORD_OPTIONS.has(option)) return value;
  const words = value.toUpperCase();
  if (CHARSET_OPTIONS.test(option)) return words.replace(/^UTF8(?=_|$)/, 'UTF8MB3');
  return KEYWORD_SETS.test(option)
    ? words
        .split(/\s*,\s*/)
        .toSorted()
        .join(',')
    : words;
}
