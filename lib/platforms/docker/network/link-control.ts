import { monotonicClock } from '../../../core/async/clock.ts';
import { between, type Instant } from '../../../core/history/instant.ts';
import { type Agent, runOrThrow } from '../machines/agent.ts';

/** Takes the interfaces of a network namespace down for as long as any fault wants that. */
export interface LinkControl {
  down(fault: string): Promise<Instant>;
  up(fault: string): Promise<Instant>;
  isUp(): Promise<boolean>;
}

export function linkControl(agent: Agent, devices: readonly string[]): LinkControl {
  const faults = new Set<string>();
  /** The kernel deletes the routes of an interface that goes down, and restores only those of its subnet. */
  let routes: readonly string[] = [];
  const ip = (text: string): Promise<string> => runOrThrow(agent, ['ip', ...text.split(/\s+/)]);
  const setAll = async (state: 'up' | 'down'): Promise<Instant> => {
    const from = monotonicClock.now();
    for (const device of devices) await ip(`link set dev ${device} ${state}`);
    return between(from, monotonicClock.now());
  };
  return {
    down: async (fault) => {
      if (faults.size === 0)
        routes = (await ip('-4 route show')).split('\n').filter((line) => line.includes(' via '));
      faults.add(fault);
      return setAll('down');
    },
    up: async (fault) => {
      faults.delete(fault);
      if (faults.size > 0) return { at: monotonicClock.now(), uncertaintyMs: 0 };
      const instant = await setAll('up');
      for (const route of routes) await ip(`route replace ${route.trim()}`);
      return instant;
    },
    isUp: async () => {
      const up = await ip('-o link show up');
      return devices.some((device) => new RegExp(`^\\d+: ${device}[@:]`, 'm').test(up));
    },
  };
}
