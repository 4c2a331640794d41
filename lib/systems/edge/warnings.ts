import type { FileKind } from '../../core/product/file-kind.ts';
import type { ConfigTexts } from '../../core/product/parsed-setting.ts';
import { versionListChecks } from './haproxy/warnings/api-root-checks.ts';
import { ignoredLines } from './haproxy/warnings/ignored-lines.ts';
import { keptSessions } from './haproxy/warnings/kept-sessions.ts';
import { listeningCaveats } from './haproxy/warnings/listening.ts';
import { misdirectedChecks } from './haproxy/warnings/misdirected-checks.ts';
import { missingTimeouts } from './haproxy/warnings/missing-timeouts.ts';
import { multiUnitTimes } from './haproxy/warnings/multi-unit-times.ts';
import { newProxyHeaders } from './haproxy/warnings/proxy-protocol.ts';
import { slowerChecks } from './haproxy/warnings/slower-checks.ts';
import { unitlessTimes } from './haproxy/warnings/unitless-times.ts';
import { weakerChecks } from './haproxy/warnings/weaker-checks.ts';
import { clearedCaveats } from './keepalived/ignored-settings.ts';
import { blockCaveats } from './keepalived/misspelled-blocks.ts';
import { repeatedCaveats } from './keepalived/repeated-blocks.ts';
import { scriptCaveats } from './keepalived/script-names.ts';
import { strictCaveats } from './keepalived/strict-vrrp.ts';
import { advertCaveats } from './keepalived/warnings/advert-intervals.ts';
import { extraAddresses, invalidAddresses } from './keepalived/warnings/invalid-addresses.ts';
import { weakWeights } from './keepalived/warnings/weak-weights.ts';
import { slowerUpstreams } from './nginx/warnings/slower-upstreams.ts';

type Caveats = NonNullable<FileKind['caveats']>;

/** All warnings about lines that HAProxy interprets differently than one would expect. */
export const haproxyCaveats: Caveats = (settings, texts, beside) => [
  ...listeningCaveats(texts),
  ...missingTimeouts(texts),
  ...ignoredLines(texts),
  ...unitlessTimes(settings, texts, beside),
  ...misdirectedChecks(texts),
  ...versionListChecks(texts),
  ...newProxyHeaders(texts, beside.before, beside.plainPorts?.()),
  ...multiUnitTimes(texts),
  ...weakerChecks(texts, beside.before),
  ...keptSessions(texts, beside.before),
  ...slowerChecks(texts, beside.before),
];

export const keepalivedCaveats: Caveats = (settings, texts, { machines }) => [
  ...repeatedCaveats(texts),
  ...weakWeights(settings, machines),
  ...advertCaveats(settings, machines),
  ...strictCaveats(settings),
  ...clearedCaveats(settings),
  ...blockCaveats(settings),
  ...(hasConditions(texts) ? [] : scriptCaveats(settings)),
  ...invalidAddresses(settings),
  ...extraAddresses(settings),
];

/**
 * Whether there are conditional lines, such as `@high priority 170`. A setting that seems missing
 * may be among them.
 */
const hasConditions = (texts: ConfigTexts): boolean =>
  [...texts.values()].some((text) => /^\s*@\w/m.test(text));

export const nginxCaveats: Caveats = (_, texts, { before }) => slowerUpstreams(texts, before);
