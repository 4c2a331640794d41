import type { FileKind } from '../../core/file-kind.ts';
import type { ConfigTexts } from '../../core/found-setting.ts';
import { advertCaveats } from './advert-times.ts';
import { unitlessTimes } from './bare-times.ts';
import { multiUnitTimes } from './cut-times.ts';
import { listeningCaveats } from './haproxy-listening.ts';
import { ignoredLines } from './ignored-lines.ts';
import { extraAddresses, invalidAddresses } from './invalid-addresses.ts';
import { keptSessions } from './kept-sessions.ts';
import { misdirectedChecks } from './misdirected-checks.ts';
import { missingTimeouts } from './missing-timeouts.ts';
import { blockCaveats } from './misspelt-blocks.ts';
import { newProxyHeaders } from './new-headers.ts';
import { clearedCaveats } from './passed-over.ts';
import { repeatedCaveats } from './repeated-blocks.ts';
import { scriptCaveats } from './script-names.ts';
import { slowerChecks } from './slower-checks.ts';
import { slowerUpstreams } from './slower-upstreams.ts';
import { strictCaveats } from './strict-vrrp.ts';
import { versionListChecks } from './version-lists.ts';
import { weakWeights } from './weak-weights.ts';
import { weakerChecks } from './weaker-checks.ts';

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
