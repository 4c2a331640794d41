import { createInterface } from 'node:readline';
import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { Instant } from '../../../history/instant.ts';
import { findRestarts, passEvent } from '../../docker/api/container-state.ts';
import { startIn } from '../../docker/api/exec.ts';
import { demultiplex } from '../../docker/api/output.ts';
import type { Building } from '../../docker/docker-platform.ts';
import type { Guest } from '../machines/guest.ts';
import {
  AS_ORPHAN,
  followJournal,
  JOURNAL,
  type JournalEntry,
  type UnitLog,
  unitLog,
} from './journal.ts';
import { type Ask, objectIn, propertiesOf, type Relay, startRelay } from './relay.ts';
import { type ChosenUnit, chooseUnits, DOCKER, type WantedUnits } from './running.ts';
import { trackUnit, type UnitTracker } from './unit-state.ts';

/** A unit that is a service of the run. */
export interface Unit extends Omit<ChosenUnit, 'properties'> {
  /** Its sockets that provisioning has left active. */
  readonly usualSockets: readonly string[];
  readonly tracker: UnitTracker;
  readonly log: UnitLog;
}

/** The systemd of a machine, across its boots. */
export interface Systemd extends Disposable {
  readonly docker: Docker;
  readonly guest: Guest;
  readonly units: readonly Unit[];
  readonly ask: Ask;
  /** False from the start of a shutdown or a power cut until the next boot. */
  isUp(): boolean;
  /** Throws if the states of the units are no longer reported. */
  assertConnected(): void;
  /** The texts of cgroup files before a fault, by path. Docker's unit and another service may limit the same container. */
  originalLimits(): Map<string, Promise<string>>;
  /** Returns the getter of a value that is made anew in each boot. */
  perBoot<T>(make: () => T): () => T;
}

export interface SystemdOptions
  extends Pick<Building, 'docker' | 'onLog' | 'onRestart'>,
    WantedUnits {
  readonly guest: Guest;
  readonly mask: (text: string) => string;
}

/** Follows the states and the logs of a machine's units. systemd pushes both, so a poll costs nothing. */
export async function connectSystemd(options: SystemdOptions): Promise<Systemd> {
  const { docker, guest, mask, onLog, onRestart } = options;
  let units: readonly Unit[] = [];
  let power: 'on' | 'shutdown' | 'off' = 'on';
  let streams = new DisposableStack();
  let lost: Error | undefined;
  const powerOff = (): void => {
    power = 'off';
    for (const { tracker } of units) tracker.onPowerOff();
  };
  const connect = async (): Promise<Relay> => {
    const own = streams;
    const started = await startRelay(docker, guest, 'relay.py', (path, changed) => {
      if (power !== 'off' && !own.disposed)
        units.find((one) => one.path === path)?.tracker.onChange(changed);
    });
    void started.ended.then((error) => {
      if (own.disposed) return;
      lost = error;
      if (power === 'shutdown') powerOff();
    });
    return own.use(started);
  };
  const onEntry = (entry: JournalEntry, happened: Instant | undefined): void => {
    const own = units.find(({ id }) => id === entry.unit);
    own?.log.add(entry);
    // The socket of a unit may be why it cannot start.
    const unit =
      own ?? units.find(({ tracker }) => tracker.properties().TriggeredBy.includes(entry.unit));
    for (const line of entry.lines)
      onLog({
        machine: guest.machine.name,
        service: unit?.name ?? JOURNAL,
        line: unit ? line : `${entry.program}: ${line}`,
        happened,
      });
  };
  const follow = async (): Promise<void> => {
    await allAfterSettled(units.map(({ path }) => relay.ask('watch', path)));
    streams.use(await followJournal(docker, guest, mask, onEntry));
    if (units.some(({ id }) => id === DOCKER)) streams.use(await followContainers(options));
  };
  let relay = await connect();
  units = await allAfterSettled(
    (await chooseUnits(guest, relay.ask, options)).map(async ({ properties, ...unit }) => ({
      ...unit,
      usualSockets: await activeAmong(relay.ask, properties.TriggeredBy.filter(isSocket)),
      tracker: trackUnit(properties, monotonicClock, (exit) =>
        onRestart?.({ machine: guest.machine.name, service: unit.name, ...exit }),
      ),
      log: unitLog(),
    })),
  );
  await follow();
  guest.onPower({
    // A client's connection to a socket would start its unit.
    units: units.flatMap(({ id, tracker }) => [
      id.replace(/\.service$/, ''),
      ...tracker.properties().TriggeredBy.filter(isSocket),
    ]),
    ending: (how) => {
      if (how === 'cut' || lost !== undefined) powerOff();
      else power = 'shutdown';
    },
    booted: async () => {
      powerOff();
      streams.dispose();
      [streams, lost] = [new DisposableStack(), undefined];
      for (const { log } of units) log.clear();
      relay = await connect();
      power = 'on';
      await follow();
    },
  });
  const perBoot = <T>(make: () => T) => {
    let made: { readonly relay: Relay; readonly value: T } | undefined;
    return () => {
      if (made?.relay !== relay) made = { relay, value: make() };
      return made.value;
    };
  };
  return {
    docker,
    guest,
    units,
    ask: (verb, ...args) => relay.ask(verb, ...args),
    isUp: () => power === 'on' && lost === undefined,
    assertConnected: () => {
      if (lost !== undefined) throw lost;
    },
    perBoot,
    originalLimits: perBoot(() => new Map()),
    [Symbol.dispose]: () => streams.dispose(),
  };
}

export async function activeAmong(
  ask: Relay['ask'],
  ids: readonly string[],
): Promise<readonly string[]> {
  const all = await Promise.all(ids.map((one) => propertiesOf(ask, one)));
  return all.filter(({ ActiveState: state }) => state === 'active').map(({ Id }) => Id);
}

/** Polls until a condition holds. Resolves to false if it does not in time. */
export async function comesTrue(
  condition: () => boolean | Promise<boolean>,
  withinMs: number,
): Promise<boolean> {
  const from = monotonicClock.now();
  while (!(await condition())) {
    const waitedMs = monotonicClock.now() - from;
    if (waitedMs >= withinMs) return false;
    await monotonicClock.sleep(Math.min(100, 5 + waitedMs / 10));
  }
  return true;
}

export const isSocket = (id: string): boolean => id.endsWith('.socket');

/** Follows Docker's events only while it is active, because a request would start a socket-activated daemon. */
const FOLLOW = `while sleep 1; do
  systemctl -q is-active docker && docker events --filter event=start --filter event=die --format '{{json .}}'
done 2> /dev/null`;

/** Reports the restarts of the containers in a machine, until the machine ends. */
async function followContainers({
  docker,
  guest: { container, machine },
  onRestart,
}: Pick<Building, 'docker' | 'onRestart'> & { readonly guest: Guest }): Promise<Disposable> {
  const { stream } = await startIn(
    docker.getContainer(container),
    ['sh', '-c', AS_ORPHAN, FOLLOW],
    monotonicClock,
  );
  const onEvent = findRestarts((service, exit) =>
    onRestart?.({ machine: machine.name, service, inner: true, ...exit }),
  );
  for (const input of demultiplex(docker, stream))
    createInterface({ input }).on('line', (line) => passEvent(objectIn(line), onEvent));
  return { [Symbol.dispose]: () => stream.destroy() };
}
