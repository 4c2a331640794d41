import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Random } from '../../core/async/random.ts';
import { duration } from '../../core/schema/duration.ts';
import { recipe } from '../../core/schema/recipe.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import type { CacheLoss, CacheLossPolicy } from '../../model/cluster/disk.ts';
import {
  type ActiveFault,
  type FaultContext,
  type FaultSpec,
  fault,
} from '../../model/scenario/fault.ts';
import { simultaneously } from '../simultaneously.ts';
import { disconnectBmcs } from './bmc-unreachable.ts';
import { type AtBoot, servicesOption, servicesSetting, settingsOfBoot } from './boot.ts';
import { powerOffWithProofs } from './power-off.ts';

const order = z.enum(['forward', 'reverse']);
const bmcPower = z.enum(['on', 'off']);

/** What a power cut does to the writes in the cache of a drive. */
const driveCache = z.enum(['any', 'lost', 'torn', 'battery']);

type DriveCache = z.output<typeof driveCache>;

const options = z.strictObject({
  offFor: duration.describe('How long the power is off.'),
  backEveryMs: duration
    .exactOptional()
    .describe(
      'With several machines, the time between one powering on and the next. Default: all at once.',
    ),
  backIn: order
    .exactOptional()
    .describe('The order, by name, in which they power on. Default: forward.'),
  driveCache: driveCache
    .exactOptional()
    .describe(
      'What happens to unflushed writes in the drive cache: lost, torn (some sectors are kept, in any order), or saved by a battery. With any, the seed picks lost or torn. Default: any.',
    ),
  services: servicesOption,
  bmc: bmcPower
    .exactOptional()
    .describe(
      'off: the BMC loses power together with its machine, which then cannot be fenced. Default: on.',
    ),
});

/**
 * Cuts the power of every machine of the target for `offFor` ms. With `backEveryMs` they power on
 * one after another, the first after `offFor`.
 */
export const powerCycle = recipe({
  word: 'power-cycle',
  options,
  make: ({
    offFor,
    backEveryMs = 0,
    backIn = 'forward',
    driveCache = 'any',
    services,
    bmc,
  }): FaultSpec => ({
    kind: 'power-cycle',
    settings: {
      ...(backEveryMs === 0 ? {} : { backEveryMs, backIn }),
      ...(driveCache === 'any' ? {} : { driveCache }),
      ...settingsOfBoot(services),
      ...(bmc === 'off' && { bmc }),
    },
    lastsMs: offFor,
  }),
});

const settingsSchema = z.strictObject({
  backEveryMs: z.number().positive().default(0),
  backIn: order.default('forward'),
  driveCache: driveCache.default('any'),
  services: servicesSetting,
  bmc: bmcPower.default('on'),
});

/**
 * A power cut: peers get silence instead of FIN or RST. Data that was not synced is lost, or
 * depends on the drive cache. Several machines lose power within a few milliseconds of each other.
 */
export const powerCycleFault = fault({
  kind: 'power-cycle',
  builder: powerCycle,
  affects: 'machines',
  needs: ['network-rules', 'socket-destroy', 'disks', 'power'],
  alsoNeeds: (settings) => [
    ...(settings.driveCache === 'battery' ? [] : (['faulty-disks'] as const)),
    ...(settings.bmc === 'off' ? (['bmc'] as const) : []),
  ],
  settings: settingsSchema,
  inject: async (context, settings) => {
    const ofBmcs = settings.bmc === 'off' ? await disconnectBmcs(context) : undefined;
    const cut = await cutPower(context, settings.driveCache, settings.services);
    if (ofBmcs === undefined) return cut;
    return {
      ...cut,
      prove: async () => [...(await cut.prove()), ...(await ofBmcs.prove())],
      proveHealed: async () => [...(await cut.proveHealed()), ...(await ofBmcs.proveHealed())],
    };
  },
  heal: async ({ id, clock, machines }, { backEveryMs, backIn, services, bmc }) => {
    const inOrder = backIn === 'forward' ? machines : machines.toReversed();
    await allAfterSettled(
      inOrder.map(async (machine, place) => {
        await clock.sleep(place * backEveryMs);
        if (bmc === 'off') await machine.bmc?.reconnect(id);
        await machine.power.restore({ services });
      }),
    );
  },
});

async function cutPower(
  context: FaultContext<'power'>,
  kind: DriveCache,
  atBoot: AtBoot,
): Promise<ActiveFault> {
  const ofDrives: Proof[] = [];
  const active = await powerOffWithProofs(
    context,
    () =>
      simultaneously(context.machines, context.clock, async (machine, when) => {
        const cache = fateOf(kind, context.random);
        const { cacheLoss, ...instant } = await machine.power.cut({ ...when, cache });
        if (cache === undefined) return instant;
        ofDrives.push(proofOfCache(machine.name, cache, cacheLoss));
        for (const [device, loss] of cacheLoss?.further ?? [])
          ofDrives.push(proofOfCache(`${machine.name} (${device})`, cache, loss));
        return instant;
      }),
    atBoot,
  );
  return { ...active, prove: async () => [...(await active.prove()), ...ofDrives] };
}

const KEPT_PERCENT = { lost: [0], torn: [50], any: [0, 50] } as const;

/** Chooses what happens to one drive's cache; undefined for a battery-backed cache. */
export const fateOf = (cache: DriveCache, random: Random): CacheLossPolicy | undefined =>
  cache === 'battery'
    ? undefined
    : { keptPercent: random.pick(KEPT_PERCENT[cache]), seed: Math.floor(random.next() * 2 ** 32) };

/**
 * Checks the drive's own sector counts. The proof fails if there are none, or if they contradict
 * the chosen outcome.
 */
export function proofOfCache(
  machine: string,
  { keptPercent }: CacheLossPolicy,
  loss: CacheLoss | undefined,
): Proof {
  const share = keptPercent === 0 ? 'none' : 'some';
  const statement = `the drive of ${machine} keeps ${share} of its unflushed writes`;
  if (loss === undefined)
    return { statement, observedFrom: 'drive', observed: 'no count', holds: false };
  const { heldSectors, lostSectors } = loss;
  return {
    statement,
    observedFrom: 'drive',
    observed: `${lostSectors} of ${heldSectors} sectors in its cache were lost`,
    holds: share === 'some' || lostSectors === heldSectors,
  };
}
