import { type FileKind, hostSpecificNames, type Risks } from '../../core/product/file-kind.ts';
import { readHaproxyInEffect } from './haproxy/effective.ts';
import { readHaproxy } from './haproxy/parse.ts';
import { translateHaproxy } from './haproxy/translate.ts';
import { untestedIdleTimeouts } from './haproxy/untested-settings.ts';
import { haproxyChecker } from './haproxy/validate.ts';
import { readKeepalivedInEffect } from './keepalived/effective.ts';
import { keepalivedNames } from './keepalived/known-settings.ts';
import { includesOfKeepalived } from './keepalived/parse.ts';
import { HARNESS_LINES, translateKeepalived } from './keepalived/translate.ts';
import { keepalivedChecker } from './keepalived/validate.ts';
import { orderOfHaproxy, orderOfKeepalived, orderOfNginx } from './line-order.ts';
import { haproxyListenAddresses, nginxListenAddresses } from './listen-addresses.ts';
import { SPARE_ADDRESS } from './names.ts';
import { readNginxInEffect } from './nginx/effective.ts';
import { includesOfNginx } from './nginx/parse.ts';
import { translateNginx } from './nginx/translate.ts';
import { untestedNginxSettings } from './nginx/untested-settings.ts';
import { nginxChecker } from './nginx/validate.ts';
import { sharedLimits } from './nginx/warnings/shared-limits.ts';
import { haproxyValues, keepalivedValues } from './valid-values.ts';
import { haproxyCaveats, keepalivedCaveats, nginxCaveats } from './warnings.ts';

const haproxy: FileKind = {
  program: 'haproxy.cfg',
  checker: haproxyChecker,
  harmless: ['log *', 'log-send-hostname', 'pidfile'],
  read: readHaproxyInEffect,
  readAll: readHaproxy,
  inOrder: orderOfHaproxy,
  values: haproxyValues,
  caveats: haproxyCaveats,
  listeners: (_, texts) => haproxyListenAddresses(texts),
  untestable: untestedIdleTimeouts,
  isInterdependent: true,
  failsOnBadLine: true,
  // "will not start (no listener)" (2.6.12, `haproxy -c`).
  whenEmpty: 'haproxy does not start: it has no listener',
  // "Missing LF on last line, file might have been truncated", whatever the line contains (2.6.12, `haproxy -c`).
  failsWithoutFinalNewline: /^/,
  inFolder: /^haproxy\.cfg$/,
  alone: /^haproxy\.cfg$/,
  homes: ['haproxy'],
  deployed: (path, all) => {
    const [, folder = '', inner] =
      /^(haproxy\/)?(?:(services|conf)\.d\/)?[^/]+\.cfg$/.exec(path) ?? [];
    const isIts = path === 'haproxy/haproxy.cfg' || inner !== undefined;
    return isIts && all.includes(`${folder}haproxy.cfg`) ? 'haproxy.cfg' : undefined;
  },
  joins: true,
  signature: /^\s*(frontend|backend|listen|defaults)\b/m,
  translate: translateHaproxy,
  owned: ({ name, written, value }) => {
    if (name === 'bind') return { key: name, value: value.split(' ')[0] ?? '' };
    // `server inter` is an option of all servers of a proxy, not a server.
    const [, server] = /^server (\S+)$/.exec(written) ?? [];
    return server === undefined ? undefined : { key: 'server', value: `${server} ${value}` };
  },
  required: [
    {
      line: /^[ \t]*bind\s+\*:8404\b/m,
      text: 'bind *:8404',
      why: 'keepalived and the harness check HAProxy on this port',
    },
  ],
};

/** The keepalived settings that may differ between machines. */
const PER_MACHINE =
  /^(priority|advert_int|state|router_id|unicast_src_ip|mcast_src_ip|notification_email_from|smtp_helo_name)$/;

/**
 * Adverts are dropped if one of these differs: "received an invalid passwd!"
 * (keepalived/vrrp/vrrp.c).
 */
const MUST_MATCH = /^(virtual_router_id|auth_type|auth_pass|vrrp_version|version)$/;

const keepalived: FileKind = {
  program: 'keepalived.conf',
  checker: keepalivedChecker,
  read: readKeepalivedInEffect,
  names: keepalivedNames,
  inOrder: orderOfKeepalived,
  values: keepalivedValues,
  caveats: keepalivedCaveats,
  renamesSections: true,
  whenEmpty: 'keepalived has no instance: no machine gets a virtual IP',
  inFolder: /^keepalived\.conf$/,
  alone: /^keepalived\.conf$/,
  homes: ['keepalived'],
  deployed: (path) => /^keepalived\/(keepalived\.conf)$/.exec(path)?.[1],
  inserts: { home: '/etc/keepalived', find: includesOfKeepalived },
  ofHarness: HARNESS_LINES,
  ofMachine: ({ section, name }) => PER_MACHINE.test(name) || /\bunicast_peer$/.test(section),
  whenNodesDiffer: ({ name }) =>
    MUST_MATCH.test(name)
      ? 'keepalived ignores adverts from machines that differ in these lines, so several machines own the virtual IP at once'
      : undefined,
  signature: /^\s*vrrp_(instance|script)\b/m,
  translate: (text, own, _, other) => translateKeepalived(text, own, other),
  owned: ({ section, name, value }) => {
    const [, list] = /\b(unicast_peer|virtual_ipaddress)$/.exec(section) ?? [];
    const text = `${name} ${value}`.trim();
    if (list !== undefined) return text === SPARE_ADDRESS ? undefined : { key: list, value: text };
    return /^(unicast_src_ip|interface)$/.test(name) ? { key: name, value } : undefined;
  },
  required: [
    {
      line: /^[ \t]*include\s+\/run\/keepalived\/machine\.conf/m,
      text: 'include /run/keepalived/machine.conf',
      why: 'the harness writes the per-machine values to that file',
    },
    {
      line: /^[ \t]*notify\s+"?\/usr\/local\/bin\/edge-state\b/m,
      text: 'notify "/usr/local/bin/edge-state"',
      why: 'the harness uses it to learn which machine reports MASTER',
    },
  ],
};

/** In a run, nginx has no application behind it, so a missing header goes unnoticed. */
const nginxRisks: Risks = (settings) => ({
  'the application is not sent X-Forwarded-Proto': !settings.some(
    ({ name, value }) => name === 'proxy_set_header' && /^X-Forwarded-Proto /i.test(value),
  ),
});

const nginx: FileKind = {
  program: 'nginx.conf',
  checker: nginxChecker,
  harmless: ['error_log', 'access_log', 'pid'],
  read: readNginxInEffect,
  inOrder: orderOfNginx,
  caveats: nginxCaveats,
  failsOnBadLine: true,
  untestable: untestedNginxSettings,
  risks: nginxRisks,
  renamesSections: true,
  crossProgramCaveats: sharedLimits,
  listeners: (_, texts) => nginxListenAddresses(texts),
  // 'no "events" section in configuration' (1.22.1, `nginx -t`).
  whenEmpty: 'nginx does not start: it has no events section',
  inFolder: /^nginx\.conf$/,
  alone: /^nginx\.conf$/,
  homes: ['nginx'],
  deployed: (path) => /^nginx\/(nginx\.conf)$/.exec(path)?.[1],
  inserts: { home: '/etc/nginx', find: includesOfNginx },
  signature: /^\s*(http|events)\s*\{/m,
  translate: translateNginx,
  owned: hostSpecificNames('listen', 'pid'),
};

export const edgeFiles: readonly FileKind[] = [haproxy, keepalived, nginx];
