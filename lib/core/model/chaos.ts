import { UsageError } from '../errors/errors.ts';
import type { Scenario } from './scenario.ts';

/**
 * Defines a named scenario: `chaos('galera-kill', { title: ..., expect: [...] })`. The name is the
 * argument of `blackstart run`.
 */
export function chaos(name: string, scenario: Omit<Scenario, 'name'>): Scenario {
  if (/^[a-z][a-z0-9-]*$/.test(name)) return { ...scenario, name };
  throw new UsageError(
    `scenario name: expected lower-case letters, digits and '-', found '${name}'`,
    {
      hint: "For example 'galera-kill': it is a command-line argument and a folder name.",
    },
  );
}
