import { type FileKind, ownedNames } from '../../core/file-kind.ts';
import { beyondRabbitmqRuns } from './beyond-runs.ts';
import { rabbitmqCaveats } from './caveats.ts';
import { asksForLargeDisk } from './disk-limit.ts';
import { rabbitmqDoors } from './doors.ts';
import { rabbitmqNames } from './known-names.ts';
import { LEFT_OUT, readRabbitmqFiles } from './read-files.ts';
import { rabbitmqDecisions } from './site-decisions.ts';
import { decidedAtStart } from './start-files.ts';
import { translateNodes } from './translate-nodes.ts';
import { translateTerms } from './translate-terms.ts';
import { rabbitmqValues } from './value-kinds.ts';

const ofSite = ownedNames(
  ...['(?:\\w+_)?listeners(?:\\..+)?', 'management\\.(?:listener|(?:tcp|listener)\\.(?:ip|port))'],
  // Certificates lie on the machines that they were made for; nobody asks by TLS here.
  ...['ssl_options(?:\\..+)?', 'management\\.(?:listener\\.)?ssl(?:\\..+)?'],
  'cluster_formation\\..+',
  ...['cluster_name', 'cluster_nodes', 'kernel\\.inet_dist_.+', 'distribution\\.listener\\..+'],
  // Who may log in, and what is defined before anybody does.
  ...['default_(?:user|pass|vhost|permissions|user_tags)(?:\\..+)?', 'loopback_users(?:\\..+)?'],
  'auth_(?:ldap|http|oauth2|cache|backends|mechanisms)(?:\\..+)?',
  ...['(?:\\w+\\.)?load_definitions', 'definitions\\..+'],
  // Where the management API is, and how one logs in there: nodes are watched through it.
  'management\\.(?:path_prefix|disable_basic_auth|enable_uaa|(?:uaa|oauth)_.+)',
  // Plugins that nobody asks here.
  '(?:prometheus|mqtt|stomp|amqp1_0|web_mqtt|web_stomp|stream|shovel|federation|trust_store|tracing|event_exchange|aws)\\..+',
  ...['log\\.(?:console|file|dir|(?:journald|syslog)(?:\\..+)?)', 'management\\.http_log_dir'],
);

const owned: FileKind['owned'] = (setting) =>
  asksForLargeDisk(setting)
    ? { key: setting.name, value: setting.value, isLimit: true }
    : ofSite(setting);

const rabbitmq: FileKind = {
  program: 'rabbitmq',
  read: readRabbitmqFiles,
  values: rabbitmqValues,
  beyondRuns: beyondRabbitmqRuns,
  names: rabbitmqNames,
  caveats: rabbitmqCaveats,
  doors: rabbitmqDoors,
  startedBy:
    /(^|\/)(rabbitmq-env\.conf|default\/rabbitmq-server|enabled_plugins|definitions\.json)$/,
  decidedAtStart,
  siteDecisions: rabbitmqDecisions,
  inFolder: /^((?!rabbitmq(?:-env|admin)\.)[^/]+\.conf|(rabbitmq|advanced)\.config)$/,
  alone: /^((?!rabbitmq-env\.)rabbitmq([-_.][^/]*)?\.conf|(rabbitmq|advanced)\.config)$/,
  deployed: (path, all) => {
    const [, folder = '', name] = /^(rabbitmq\/)?conf\.d\/([^/]+\.conf)$/.exec(path) ?? [];
    if (name === undefined) return undefined;
    const isIts = folder !== '' || all.some((one) => /^(rabbitmq|advanced)\.conf/.test(one));
    return isIts ? `zz-${name}` : undefined;
  },
  telltale:
    /\{\s*rabbit\s*,|^\s*(cluster_partition_handling|net_ticktime|listeners\.|vm_memory_high_watermark|disk_free_limit|cluster_formation\.|queue_master_locator|collect_statistics_interval)\b/m,
  readInOrder: /\.conf$/,
  isWhole: (name) => /^rabbitmq\.conf(ig)?$/.test(name),
  translate: (text, own, given) => {
    const nodes = translateNodes(text, { own, given, owned });
    const terms = translateTerms(nodes.text, owned);
    return { ...terms, changed: [...nodes.changed, ...terms.changed] };
  },
  ofHarness: new RegExp(`\\{${LEFT_OUT}, true\\},?`, 'g'),
  settingsAreLines: true,
  settingsAreAll: true,
  owned,
};

export const rabbitmqFiles: readonly FileKind[] = [rabbitmq];
