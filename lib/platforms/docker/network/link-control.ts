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
  /** The kernel deletes the routes and IPv6 addresses of an interface that goes down. */
  const lost: string[] = [];
  const ip = (text: string): Promise<string> => runOrThrow(agent, ['ip', ...text.split(/\s+/)]);
  const setAll = async (state: 'up' | 'down'): Promise<Instant> => {
    const from = monotonicClock.now();
    for (const device of devices) await ip(`link set dev ${device} ${state}`);
    return between(from, monotonicClock.now());
  };
  return {
    down: async (fault) => {
      const before = await staticConfiguration(ip);
      faults.add(fault);
      const instant = await setAll('down');
      const kept = await staticConfiguration(ip);
      lost.push(...before.filter((command) => !kept.includes(command)));
      return instant;
    },
    up: async (fault) => {
      faults.delete(fault);
      if (faults.size > 0) return { at: monotonicClock.now(), uncertaintyMs: 0 };
      const instant = await setAll('up');
      for (const command of lost.splice(0)) await ip(command);
      return instant;
    },
    isUp: async () => {
      const up = await ip('-o link show up');
      return devices.some((device) => new RegExp(`^\\d+: ${device}[@:]`, 'm').test(up));
    },
  };
}

/**
 * The commands of `ip` that make the static routes and IPv6 addresses. The kernel and routing daemons restore their own
 * routes. So does keepalived with its virtual IPs, which have the flag `nodad`.
 */
async function staticConfiguration(
  ip: (text: string) => Promise<string>,
): Promise<readonly string[]> {
  const addresses = await ip('-6 -o address show scope global permanent');
  const commands = [...addresses.matchAll(/^\d+: (\S+) +inet6 (\S+)(?!\S|.* nodad)/gm)].map(
    ([, device, address]) => `-6 address replace ${address} dev ${device}`,
  );
  for (const family of ['-4', '-6']) {
    const routes = (await ip(`${family} -o route show table all`))
      .split('\n')
      .filter((line) => / dev /.test(line) && !/ proto (?!static|dhcp)| expires /.test(line))
      .map((line) => `${family} route replace ${line.replaceAll(/\\| linkdown/g, '').trim()}`);
    // A gateway may need one of the other routes.
    commands.push(...routes.toSorted((one, other) => hasGateway(one) - hasGateway(other)));
  }
  return commands;
}

const hasGateway = (route: string): number => Number(route.includes(' via '));
