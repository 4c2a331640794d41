import { type FileKind, hostSpecificNames } from '../../../core/product/file-kind.ts';
import { needsLargeDisk } from './checks/disk-limit.ts';

const hostSpecific = hostSpecificNames(
  ...['(?:\\w+_)?listeners(?:\\..+)?', 'management\\.(?:listener|(?:tcp|listener)\\.(?:ip|port))'],
  // Certificates exist only on the original hosts, and no client in a run uses TLS.
  ...['ssl_options(?:\\..+)?', 'management\\.(?:listener\\.)?ssl(?:\\..+)?'],
  'cluster_formation\\..+',
  ...['cluster_name', 'cluster_nodes', 'kernel\\.inet_dist_.+', 'distribution\\.listener\\..+'],
  // Users, authentication, and definitions that are loaded at startup.
  ...['default_(?:user|pass|vhost|permissions|user_tags)(?:\\..+)?', 'loopback_users(?:\\..+)?'],
  'auth_(?:ldap|http|oauth2|cache|backends|mechanisms)(?:\\..+)?',
  ...['(?:\\w+\\.)?load_definitions', 'definitions\\..+'],
  // The path and login of the management API, which Blackstart uses to poll the nodes.
  'management\\.(?:path_prefix|disable_basic_auth|enable_uaa|(?:uaa|oauth)_.+)',
  // Plugins that runs do not use.
  '(?:prometheus|mqtt|stomp|amqp1_0|web_mqtt|web_stomp|stream|shovel|federation|trust_store|tracing|event_exchange|aws)\\..+',
  ...['log\\.(?:console|file|dir|(?:journald|syslog)(?:\\..+)?)', 'management\\.http_log_dir'],
);

/** Detects host-specific broker settings. */
export const owned: FileKind['owned'] = (setting) =>
  needsLargeDisk(setting)
    ? { key: setting.name, value: setting.value, isLimit: true }
    : hostSpecific(setting);
