import { leadingNumber, refused, type ValueKind } from '../../../core/product/value-kind.ts';

/** Options that must be above 0. Otherwise memcached's main() prints an error and exits. */
const ABOVE_ZERO = /^-[cRnt]$/;

/** The suboptions of -o. Each was tested with 1.6. */
const EXTENDED_OPTIONS = `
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
  takes: new RegExp(`^(?:(?:${EXTENDED_OPTIONS})(?:=[^,]*)?(?:,|$))+$`),
  expected: 'extended options that memcached -h lists',
  otherwise: refused,
};

/** memcached reads numbers with atoi. */
export const memcachedValues: readonly ValueKind[] = [
  extendedOptions,
  {
    // "Factor must be greater than 1".
    isOf: (name) => name === '-f',
    takes: { test: (value) => Number.parseFloat(value) > 1 },
    expected: 'a number above 1',
    otherwise: refused,
  },
  {
    isOf: (name) => ABOVE_ZERO.test(name),
    takes: /^0*[1-9]\d*$/,
    expected: 'a whole number above 0, without a unit',
    otherwise: (setting) => {
      const number = leadingNumber(setting);
      return number <= 0 ? 'refused' : { takes: `${number}` };
    },
  },
  {
    isOf: (name, byDefault) => name !== '-f' && /^\d+$/.test(byDefault),
    takes: /^\d+$/,
    expected: 'a whole number without a unit',
    otherwise: (setting) => ({ takes: `${leadingNumber(setting)}` }),
  },
];
