import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { inBytes, inUnits, normalizeValue } from './normalize.ts';

type NameAndValue = Pick<ParsedSetting, 'name' | 'value'>;

/** Limits that have two keys in rabbitmq.conf but one Erlang term. */
const LIMITS = ['vm_memory_high_watermark', 'disk_free_limit'];

/** Keys with the schema type bytesize. */
const SIZES =
  /^((initial_)?frame_max|mirroring_sync_batch_size|queue_index_embed_msgs_below|default_policies\..+_bytes)$/;

/** The canonical name and value of a rabbitmq.conf line, according to the schema. */
export function settingOfLine(key: string, value: string): NameAndValue {
  if (SIZES.test(key)) return { name: key, value: inBytes(value) };
  const [, name = '', way] = /^(.+)\.(relative|absolute)$/.exec(key) ?? [];
  if (!LIMITS.includes(name)) return { name: key, value: normalizeValue(value) };
  return { name, value: way === 'absolute' ? inUnits(value) : relative(name, value) };
}

/** The canonical name and value of a term `{rabbit, [{key, value}]}`. */
export function settingOfTerm(application: string, key: string, value: string): NameAndValue {
  const name = nameOf(application, key);
  if (!LIMITS.includes(name)) return { name, value: normalizeValue(value) };
  const [, way = '', amount = value] = /^\{(\w+), (.*)\}$/.exec(value) ?? [];
  const isRelative = way.endsWith('relative') || (way === '' && name !== 'disk_free_limit');
  // Unlike in rabbitmq.conf, an integer is a valid fraction here.
  const part = /^\d+$/.test(amount) ? `${amount}.0` : amount;
  return { name, value: isRelative ? relative(name, part) : inUnits(amount) };
}

const relative = (name: string, value: string): string =>
  name === 'disk_free_limit' ? `{mem_relative, ${normalizeValue(value)}}` : normalizeValue(value);

/** Terms whose key in rabbitmq.conf has a different name: priv/schema of each application. */
const NAMES: Readonly<Record<string, string>> = {
  'kernel.net_ticktime': 'net_ticktime',
  'kernel.inet_dist_listen_max': 'distribution.listener.port_range.max',
  'kernel.inet_dist_listen_min': 'distribution.listener.port_range.min',
  'kernel.inet_dist_use_interface': 'distribution.listener.interface',
  'aten.poll_interval': 'raft.adaptive_failure_detector.poll_interval',
  'rabbit.classic_queue_default_version': 'classic_queue.default_version',
  'rabbit.msg_store_shutdown_timeout': 'message_store_shutdown_timeout',
  'rabbit.num_ssl_acceptors': 'num_acceptors.ssl',
  'rabbit.num_tcp_acceptors': 'num_acceptors.tcp',
  'rabbit.quorum_compute_checksums': 'quorum_queue.compute_checksums',
  'rabbit.writer_gc_threshold': 'socket_writer.gc_threshold',
  'rabbitmq_management.content_security_policy': 'management.csp.policy',
  'rabbitmq_management.cors_max_age': 'management.cors.max_age',
  'rabbitmq_management.disable_management_stats': 'management.disable_stats',
  'rabbitmq_management.management_db_cache_multiplier': 'management.db_cache_multiplier',
  'rabbitmq_management.max_http_body_size': 'management.http.max_body_size',
  'rabbitmq_management.strict_transport_security': 'management.hsts.policy',
  'rabbitmq_management_agent.rates_mode': 'management.rates_mode',
};

function nameOf(application: string, key: string): string {
  const whole = `${application}.${key}`;
  const known = NAMES[whole];
  if (known !== undefined) return known;
  if (application === 'rabbit') return key;
  return application === 'ra' ? `raft.${key}` : whole.replace(/^rabbitmq_/, '');
}
