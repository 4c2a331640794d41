import { enterPhase, type RunContext } from './context.ts';
import type { FormedCluster } from './form.ts';

/** The phase `heal`: ends the faults that are still active, the latest first. */
export async function heal(context: RunContext, { undo }: FormedCluster): Promise<void> {
  enterPhase(context, 'heal', 'healing the remaining faults');
  await undo.unwind();
}
