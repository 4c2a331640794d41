import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import type { Guest } from '../machines/guest.ts';
import { runsPacemaker } from '../pacemaker/status.ts';
import type { Ask } from './relay.ts';
import type { UnitProperties } from './unit-state.ts';

/** The units of the operating system, and those of Ansible's sessions. */
const OF_SYSTEM = /^(systemd-.*|dbus(-broker)?|sshd?(@.*)?|user@.*|.*getty(@.*)?|blackstart-.*)$/;

/** The long-running services of a machine, without `.service`. */
export async function runningUnits(guest: Pick<Guest, 'exec'>): Promise<readonly string[]> {
  return (await activeUnits(guest, ['service']))
    .flatMap((value) => {
      const name = value('Id').replace(/\.service$/, '');
      const endsByItself =
        value('Type') === 'oneshot' ||
        value('UnitFileState') === 'transient' ||
        value('TriggeredBy').includes('.timer') ||
        // One connection of a socket with Accept=yes.
        /@\d+-.*-/.test(name) ||
        // Started on demand, such as PackageKit.
        (value('Type') === 'dbus' && value('UnitFileState') === 'static');
      return /^(running|start|reload)/.test(value('SubState')) &&
        !endsByItself &&
        !OF_SYSTEM.test(name)
        ? name
        : [];
    })
    .toSorted();
}

/** A unit is stopped together with the units in these properties. */
const TIES: readonly string[] = ['Triggers', 'Requires', 'BindsTo', 'PartOf'];

/**
 * The active units that a boot must bring back, and that are no long-running services: one-off services that
 * stay active, such as a firewall, and sockets, timers, paths and mounts.
 */
export async function unitsWithoutProcess(
  guest: Pick<Guest, 'exec'>,
): Promise<readonly { readonly id: string; readonly tiedTo: readonly string[] }[]> {
  return (
    (await activeUnits(guest, ['service', 'socket', 'timer', 'path', 'mount']))
      .filter((value) => !value('Id').endsWith('.service') || value('SubState') === 'exited')
      // Other units, or a cluster manager, start the rest if it is needed.
      .filter((value) => /^(enabled(-runtime)?|disabled|generated)$/.test(value('UnitFileState')))
      .filter((value) => !value('DropInPaths').includes('pacemaker.conf'))
      .map((value) => ({ id: value('Id'), tiedTo: TIES.flatMap((key) => value(key).split(' ')) }))
      .filter(({ id }) => !OF_SYSTEM.test(id.replace(/\.\w+$/, '')))
  );
}

/** Each unit is a function from the name of a property to its value. */
async function activeUnits(
  guest: Pick<Guest, 'exec'>,
  types: readonly string[],
): Promise<readonly ((property: string) => string)[]> {
  const { exitCode, output } = await guest.exec([
    'systemctl',
    'show',
    '--state=active,activating,reloading',
    `--property=Id,Type,SubState,UnitFileState,TriggeredBy,DropInPaths,${TIES.join(',')}`,
    ...types.map((type) => `*.${type}`),
  ]);
  if (exitCode !== 0) {
    throw new HarnessError('SYSTEMD', `expected the units of a machine, found: ${output.trim()}`, {
      hint: 'The image needs systemctl.',
    });
  }
  return output
    .split('\n\n')
    .map((block) => (key) => new RegExp(`^${key}=(.*)$`, 'm').exec(block)?.[1] ?? '');
}

export const DOCKER = 'docker.service';

export interface WantedUnits {
  /** The names in the plan, which may be aliases. */
  readonly planned: readonly string[];
  /** Those that provisioning has left running. */
  readonly running: readonly string[];
  /** With `all`, units that the plan does not name are chosen too, under the names that a user should write. */
  readonly unnamed?: 'all' | 'none';
}

export interface ChosenUnit {
  /** The name of its service. */
  readonly name: string;
  /** Its own name in systemd, with `.service`. */
  readonly id: string;
  /** Its D-Bus object. */
  readonly path: string;
  readonly properties: UnitProperties;
}

/**
 * The units that are a machine's services, in systemd's start order.
 *
 * @throws UsageError if a planned unit does not exist, or was not running after provisioning
 */
export async function chooseUnits(
  guest: Guest,
  ask: Ask,
  { planned, running, unnamed }: WantedUnits,
): Promise<readonly ChosenUnit[]> {
  const chosen = new Map<string, ChosenUnit>();
  const refusal = (name: string, why: string): UsageError => noSuchUnit(guest, name, why, running);
  const instances = instancesByPosition(running);
  const proposed = unnamed === 'all' ? instances.keys() : [];
  for (const name of new Set([...planned, ...proposed, ...running])) {
    if (!/^[\w:.\\-]+(@[\w:.\\@-]+)?$/.test(name))
      throw refusal(name, 'that is no name of a unit or an instance');
    const path = await ask('manager', 'LoadUnit', 's', `${instances.get(name) ?? name}.service`);
    const properties = await ask('properties', path);
    const { Id: id, LoadState: load, SubState: state, TriggeredBy: triggers } = properties;
    const same = chosen.get(id);
    if (same !== undefined && planned.includes(name))
      throw refusal(name, `it is the same unit as ${same.name}`);
    if (!running.some((one) => `${one}.service` === id)) {
      // It may be a container: see containers.ts.
      if (load === 'not-found' && running.includes('docker')) continue;
      if (load === 'not-found') throw refusal(name, 'it does not exist');
      if (state === 'exited') throw refusal(name, 'it has no process of its own');
      if (state === 'dead' && properties.Job[0] === 0 && triggers.length === 0)
        throw refusal(name, 'it was not started');
    }
    if (same === undefined) chosen.set(id, { name, id, path, properties });
  }
  const ordered = (id: string): readonly ChosenUnit[] => {
    const unit = chosen.get(id);
    chosen.delete(id);
    return unit === undefined ? [] : [...unit.properties.After.flatMap(ordered), unit];
  };
  return [...chosen.keys()].flatMap(ordered);
}

export const noSuchUnit = (
  { machine }: Guest,
  name: string,
  why: string,
  running: readonly string[],
): UsageError =>
  new UsageError(
    `${machine.name}: expected a running unit ${name}, but ${why}; provisioning has left running: ${running.join(', ') || 'no unit'}`,
    {
      hint: `Correct the name in \`nodes\`, \`through\` or \`units\`, or name only hosts that have this unit.${runsPacemaker(running) ? ' For a unit that Pacemaker moves, see docs/guides/fencing.md.' : ''}`,
    },
  );

/** A larger number is usually a port, which stays the same. */
const NUMBERED = /^(.+@)(\d{1,3})$/;

const ENDINGS: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' };

/**
 * Names the numbered instances of a template unit by their position: `app@1st` is the one with the lowest number. The
 * numbers themselves may differ at each provisioning, because a cluster assigns them.
 */
export function instancesByPosition(running: readonly string[]): ReadonlyMap<string, string> {
  const ordinals = new Intl.PluralRules('en', { type: 'ordinal' });
  const numbered = running
    .filter((name) => NUMBERED.test(name))
    .toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  return new Map(
    [...Map.groupBy(numbered, (name) => name.replace(NUMBERED, '$1'))].flatMap(([template, own]) =>
      own.map((name, index) => {
        const ending = ENDINGS[ordinals.select(index + 1)] ?? 'th';
        return [`${template}${index + 1}${ending}`, name] as const;
      }),
    ),
  );
}
