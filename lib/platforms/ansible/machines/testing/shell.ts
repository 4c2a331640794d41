import { expect } from 'vitest';
import type { Guest } from '../guest.ts';

/** Runs a script that must succeed, after the boot has ended. */
export async function sh(guest: Guest | undefined, script: string): Promise<string> {
  const booted =
    'until systemctl is-system-running | grep -qE "running|degraded"; do sleep 0.2; done';
  const { exitCode, output = '' } =
    (await guest?.exec(['bash', '-ec', `${booted}\n${script}`])) ?? {};
  expect(exitCode, output).toBe(0);
  return output.trim();
}
