import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { serialQueue } from '../../../core/async/serial-queue.ts';
import type { Fencing, FencingContext } from '../../../core/model/fencing.ts';
import { type Fence, fence } from './fence.ts';
import { type Outlet, outletOf } from './outlet.ts';

/** A machine's request to the power switch. */
export interface PowerOrder {
  readonly action: 'off' | 'on' | 'reboot';
  readonly machine: string;
  readonly by: string;
  /** Reports to the requester whether the action is proven to be done. Never rejects. */
  answer(outcome: { readonly isProven: boolean }): Promise<void>;
}

export interface PowerSwitchOptions {
  /** The requests as they arrive, until the signal aborts. */
  readonly orders: (signal: AbortSignal) => AsyncIterable<PowerOrder>;
  /**
   * The time from a request to the power cut. An accepted request is carried out even if its sender
   * is gone by then.
   */
  readonly takesMs: number;
  /** How long a reboot keeps a machine off. */
  readonly rebootMs: number;
}

/**
 * The maximum attempts at a proof. It fails if machines keep fencing each other during all of them.
 */
const MAX_ATTEMPTS = 3;

/**
 * Starts the fencing device, which carries out the machines' requests to cut each other's power.
 */
export function startPowerSwitch(context: FencingContext, options: PowerSwitchOptions): Fencing {
  const { clock } = context;
  const ending = new AbortController();
  const plugs = new Map(
    context.machines.map((one) => [one.name, switchPortOf(outletOf(one, clock), context)]),
  );
  const underWay = new Set<Promise<void>>();
  const failures: unknown[] = [];
  let taken = 0;

  const obey = async ({ action, machine, by, answer }: PowerOrder): Promise<void> => {
    const orderedAt = clock.now();
    const plug = plugs.get(machine);
    if (plug === undefined) return answer({ isProven: false });
    await clock.sleep(options.takesMs, ending.signal);
    if (action === 'on') return plug.on().then(() => answer({ isProven: true }));
    await answer(await plug.off(by, orderedAt));
    if (action === 'off') return;
    await clock.sleep(options.rebootMs, ending.signal);
    await plug.on();
  };
  const failed = (error: unknown): void => {
    failures.push(error);
  };
  const listening = (async () => {
    for await (const order of options.orders(ending.signal)) {
      taken += 1;
      const done: Promise<void> = obey(order)
        .catch(failed)
        .finally(() => underWay.delete(done));
      underWay.add(done);
    }
  })().catch(failed);
  const restore = async (): Promise<void> => {
    await Promise.all(underWay);
    if (failures.length > 0) throw failures[0];
    await allAfterSettled([...plugs.values()].map((plug) => plug.on()));
  };
  return {
    machines: [...plugs.values()].map(({ machine }) => machine),
    restore,
    keepsOff: (machine) => plugs.get(machine)?.isOff() ?? false,
    undisturbed: async (prove) => {
      for (let attempts = 1; ; attempts += 1) {
        const before = taken;
        await restore();
        const proofs = await prove();
        if (taken === before || attempts === MAX_ATTEMPTS || proofs.every(({ holds }) => holds))
          return proofs;
      }
    },
    [Symbol.asyncDispose]: async () => {
      ending.abort();
      await listening;
      await Promise.all(underWay);
    },
  };
}

interface SwitchPort extends Pick<Outlet, 'machine'> {
  off(by: string, orderedAt: number): Promise<Fence>;
  on(): Promise<void>;
  isOff(): boolean;
}

/** Handles one request at a time. Switching off a machine that is off changes nothing. */
function switchPortOf(outlet: Outlet, context: FencingContext): SwitchPort {
  const inTurn = serialQueue();
  let inForce: Fence | undefined;
  let isOff = false;
  return {
    machine: outlet.machine,
    isOff: () => isOff,
    off: (by, orderedAt) =>
      inTurn(async () => {
        isOff = true;
        inForce ??= await fence(outlet, { by, orderedAt }, context);
        return inForce;
      }),
    on: () =>
      inTurn(async () => {
        await inForce?.lift();
        inForce = undefined;
        isOff = false;
      }),
  };
}
