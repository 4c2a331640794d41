import { configTexts } from '../../configuration/text/read.ts';
import type { Layers } from '../../core/product/layers.ts';
import type { PeriodicTimer } from '../../core/product/periodic-timer.ts';
import { readHaproxy } from './haproxy/parse.ts';
import { checkTimers } from './haproxy/server-checks.ts';
import { readKeepalived } from './keepalived/parse.ts';
import { residentAsScript } from './keepalived/resident-check.ts';
import { vrrpTimers } from './keepalived/vrrp-timers.ts';
import { HAPROXY, NGINX } from './names.ts';

export function edgeTimers(layers: Layers): readonly PeriodicTimer[] {
  const texts = configTexts(layers);
  const keepalived = readKeepalived(texts);
  // The periods do not depend on which machine takes over.
  const { advertMs, script } = vrrpTimers(keepalived, { priority: 100, preempt: true });
  const asksPort = residentAsScript(keepalived.settings).some(
    ({ name, value }) => name === 'script' && value.includes(':8404'),
  );
  return [
    adverts(advertMs),
    checks(checkTimers(readHaproxy(texts)).interMs),
    {
      ...scriptRuns(script?.intervalMs ?? Infinity),
      ...(asksPort && { sources: requestsOfScript }),
    },
  ].filter(({ periodMs }) => Number.isFinite(periodMs));
}

const adverts = (periodMs: number): PeriodicTimer => ({
  name: 'advert_int',
  tick: 'an advertisement',
  periodMs,
  isRelevantTo: ({ loss }) =>
    loss !== undefined &&
    loss.service === undefined &&
    loss.role !== 'replica' &&
    loss.how !== 'leaves',
  sources: ({ primaries }) =>
    primaries.flatMap(
      (master) => master.packets?.(`ip proto 112 and src host ${master.address}`) ?? [],
    ),
});

/**
 * The health checks of the proxy that clients use after the fault. Each check is a new connection,
 * whereas clients keep theirs open.
 */
const checks = (periodMs: number): PeriodicTimer => ({
  name: 'inter',
  tick: 'a check of the backend',
  periodMs,
  isRelevantTo: ({ loss }) =>
    loss?.service === NGINX || (loss?.how === 'silent' && loss.service === undefined),
  sources: ({ targets: [backend], others, primaries, service }) => {
    const proxy = primaries.find((one) => service !== undefined || one !== backend) ?? others[0];
    const way = `src host ${proxy?.address} and dst host ${backend?.address} and dst port 8080`;
    return proxy && backend?.packets
      ? [backend.packets(`${way} and tcp[tcpflags] == tcp-syn`)]
      : [];
  },
});

const scriptRuns = (periodMs: number): PeriodicTimer => ({
  name: 'vrrp_script',
  tick: 'a run of the script',
  periodMs,
  isRelevantTo: ({ loss }) => loss?.service === HAPROXY,
});

const requestsOfScript: NonNullable<PeriodicTimer['sources']> = ({ targets }) =>
  targets.flatMap(
    (one) =>
      one.packets?.('dst host 127.0.0.1 and dst port 8404 and tcp[tcpflags] & tcp-push != 0') ?? [],
  );
