import { refused, type ValueKind } from '../../../core/product/value-kind.ts';

/** The suboptions of -o. Each was tested with 1.6. */
const NAMES = `
  drop_privileges ext_compact_under ext_drop_under ext_drop_unread ext_io_depth ext_item_age
  ext_item_size ext_low_ttl ext_max_frag ext_max_sleep ext_page_size ext_path ext_recache_rate
  ext_threads ext_wbuf_size hash_algorithm hashpower hot_lru_pct hot_max_factor idle_timeout
  inline_ascii_resp lru_crawler lru_crawler_sleep lru_crawler_tocrawl lru_maintainer
  maxconns_fast modern no_chunked_items no_drop_privileges no_hashexpand no_inline_ascii_resp
  no_lru_crawler no_lru_maintainer no_maxconns_fast no_modern no_slab_automove no_slab_reassign
  read_buf_mem_limit resp_obj_mem_limit slab_automove slab_automove_freeratio
  slab_automove_ratio slab_automove_window slab_chunk_max slab_reassign slab_sizes
  sock_cookie_id ssl_ca_cert ssl_chain_cert ssl_ciphers ssl_kernel_tls ssl_key ssl_keyformat
  ssl_min_version ssl_session_cache ssl_verify_mode ssl_wbuf_size tail_repair_time temporary_ttl
  track_sizes warm_lru_pct warm_max_factor watcher_logbuf_size worker_logbuf_size
`
  .trim()
  .split(/\s+/)
  .join('|');

/** memcached exits with "Illegal suboption" for any other. */
export const extendedOptions: ValueKind = {
  isOf: (name) => name === '-o',
  takes: new RegExp(`^(?:(?:${NAMES})(?:=[^,]*)?(?:,|$))+$`),
  expected: 'extended options that memcached -h lists',
  otherwise: refused,
};
