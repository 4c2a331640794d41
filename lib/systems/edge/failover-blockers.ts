import { withLines } from '../../configuration/text/edit-lines.ts';
import type { Blocker, BlockerFix } from '../../core/product/failover-blocker.ts';
import type { ConfigTexts } from '../../core/product/parsed-setting.ts';
import { readHaproxy } from './haproxy/parse.ts';
import { expectsResponse } from './haproxy/server-checks.ts';
import { proxiesIn, serverLines, withWords } from './haproxy/server-lines.ts';
import { readKeepalived } from './keepalived/parse.ts';

export const edgeBlockers: readonly Blocker[] = [
  {
    setting: 'server check',
    what: 'on, for every server',
    risk: 'Every proxy checks every server continuously, and marks a slow server DOWN.',
    source: 'https://docs.haproxy.org/2.6/configuration.html#5.2',
    fix: checkServers,
  },
  {
    setting: 'option httpchk',
    what: 'GET /, if checks only open a connection',
    risk: 'A server that returns neither 2xx nor 3xx for GET / is marked DOWN. Use a path of your application.',
    source: 'https://docs.haproxy.org/2.6/configuration.html#4.2',
    fix: addHttpCheck,
  },
  {
    setting: 'track_script',
    what: 'a vrrp_script that no instance tracks',
    risk: 'If the script fails on all machines, no machine has the virtual IP.',
    source: 'keepalived.conf(5)',
    fix: trackScript,
  },
];

function checkServers(texts: ConfigTexts): BlockerFix | undefined {
  const unchecked = serverLines(texts, (server) => !server.has('check') && !server.has('track'));
  if (unchecked.length === 0) return undefined;
  const checked = (line: string) => withWords(line.replace(/\sno-check(?!\S)/, ''), 'check');
  return { from: 'off', to: 'on', texts: withLines(texts, unchecked, checked) };
}

/**
 * Adds an HTTP check. A TCP check is not enough: the kernel accepts connections for a hung process.
 */
function addHttpCheck(texts: ConfigTexts): BlockerFix | undefined {
  const firstServers = proxiesIn(readHaproxy(texts))
    .filter((settings) => settings.findLast(({ name }) => name === 'mode')?.value === 'http')
    .filter((settings) => !expectsResponse(settings))
    .flatMap((settings) => settings.find(({ name }) => name.startsWith('server ')) ?? []);
  if (firstServers.length === 0) return undefined;
  const asked = (line: string) => line.replace(/^\s*/, '$&option httpchk GET /\n$&');
  return { from: 'none', to: 'GET /', texts: withLines(texts, firstServers, asked) };
}

/**
 * Tracks an existing script. None is invented, because how to check HAProxy depends on the
 * deployment.
 */
function trackScript(texts: ConfigTexts): BlockerFix | undefined {
  const { settings } = readKeepalived(texts);
  const scripts = settings.filter(
    ({ section, name }) => section.startsWith('vrrp_script ') && name === 'script',
  );
  const script =
    scripts.find(({ section, value }) => /haproxy/i.test(section + value)) ?? scripts[0];
  const [, to] = script?.section.split(' ') ?? [];
  const untracked = settings.filter(
    ({ section, name }) =>
      name === 'virtual_router_id' &&
      !settings.some((one) => one.section.startsWith(`${section} / track_script`)),
  );
  if (to === undefined || untracked.length === 0) return undefined;
  const tracked = (line: string) => {
    const [indent] = /^\s*/.exec(line) ?? [];
    return [line, 'track_script {', `${indent}${to}`, '}'].join(`\n${indent}`);
  };
  return { from: 'none', to, texts: withLines(texts, untracked, tracked) };
}
