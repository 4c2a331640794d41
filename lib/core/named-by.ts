import type { Fact } from './history.ts';
import type { Observation } from './system.ts';

/**
 * Returns the state that a machine last reported, in its product's terms. Empty if the machine is
 * not polled.
 */
export type SaidBy = (machine: string) => Readonly<Record<string, Fact>>;

export const saidIn =
  (observations: ReadonlyMap<string, ReadonlyMap<string, Observation>>): SaidBy =>
  (machine) =>
    Object.assign({}, ...[...observations.values()].map((seen) => seen.get(machine)?.state));

/**
 * Parses a reference: `rpc-1.broker` is the machine that rpc-1 reports as its `broker`. Undefined
 * for any other name.
 */
export function reference(
  name: string,
): { readonly machine: string; readonly word: string } | undefined {
  const [, machine, word] = name.match(/^(.+)\.(\w+)$/) ?? [];
  return machine === undefined || word === undefined ? undefined : { machine, word };
}

/** Resolves a reference to a machine name now. Undefined if the referring machine reports none. */
export function namedBy(name: string, saidBy: SaidBy): string | undefined {
  const found = reference(name);
  if (found === undefined) return undefined;
  const said = saidBy(found.machine)[found.word];
  return typeof said === 'string' ? said : undefined;
}
