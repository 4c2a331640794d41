import { z } from 'zod';
import { allEnded } from '../core/all-ended.ts';
import { duration } from '../core/duration-schema.ts';
import { type FaultSpec, fault } from '../core/fault.ts';
import type { Proof } from '../core/history.ts';
import { between } from '../core/instant.ts';
import { recipe } from '../core/recipe.ts';
import type { Service } from '../core/service.ts';
import { nameOf, seenInTime, unlessExited } from './proofs.ts';

const settingsSchema = z.strictObject({
  cpus: z
    .number()
    .min(0.01)
    .max(64)
    .describe('What is left to each service, in processors: 0.05 is a twentieth of one.'),
});

/** Leaves every service of the target this much of the processors for `lasts` ms. */
export const cpuStarve = recipe({
  word: 'cpu-starve',
  options: settingsSchema.extend({ lasts: duration.describe('How long it lasts.') }),
  make: ({ lasts, cpus }): FaultSpec => ({
    kind: 'cpu-starve',
    settings: { cpus },
    lastsMs: lasts,
  }),
});

const MEASURED_MS = 500;
/** A kernel lets a process overdraw its limit by a tick, up to 4 ms: the busy loop must be allowed several. */
const COMPUTES_MS = 25;
/** A share that is this much larger than what is left is not starved. */
const CLEARLY = 1.2;

/** A noisy neighbour or a stolen processor. Proven by a busy loop in the same limits. */
export const cpuStarveFault = fault({
  kind: 'cpu-starve',
  builder: cpuStarve,
  befalls: 'services',
  needs: [],
  settings: settingsSchema,
  inject: async ({ clock, services }, { cpus }) => {
    const before = await sharesOf(services);
    const from = clock.now();
    await allEnded(services.map((service) => service.limit({ cpus })));
    return {
      ...between(from, clock.now()),
      prove: async () => {
        const now = await sharesOf(services, Math.max(MEASURED_MS, COMPUTES_MS / cpus));
        return services.map((service, index): Proof => {
          const [was = Number.NaN, is = Number.NaN] = [before[index], now[index]];
          return {
            claim: `${nameOf(service)} gets at most ${cpus} processors`,
            vantage: 'a busy loop beside it',
            observed: `${was.toFixed(2)} before, ${is.toFixed(3)} now`,
            ...seenInTime({ isSeen: is > 0 && is <= 1.1 * cpus, isInTime: was > CLEARLY * cpus }),
          };
        });
      },
      proveHealed: async () => {
        const proofs: Proof[] = [];
        for (const service of services) {
          proofs.push(await unlessExited(service, () => proofOfShare(service, cpus)));
        }
        return proofs;
      },
    };
  },
  heal: async ({ services }) => {
    await allEnded(services.map((service) => service.limit({})));
  },
});

async function proofOfShare(service: Service, cpus: number): Promise<Proof> {
  const share = await service.cpuShare({ forMs: MEASURED_MS });
  return {
    claim: `${nameOf(service)} gets more than ${cpus} processors again`,
    vantage: 'a busy loop beside it',
    observed: share.toFixed(2),
    holds: share > CLEARLY * cpus,
  };
}

/** One after another: side by side, each would take from the others. */
async function sharesOf(
  services: readonly Service[],
  forMs = MEASURED_MS,
): Promise<readonly number[]> {
  const shares: number[] = [];
  for (const service of services) shares.push(await service.cpuShare({ forMs }));
  return shares;
}
