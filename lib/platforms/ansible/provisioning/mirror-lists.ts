import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { type Booted, inGuest } from './booted.ts';

const INSTALL = String.raw`plugin=$(cat)
for dnf in /usr/lib/python3*/*-packages/dnf; do
  [ -d "$dnf" ] || continue
  mkdir -p "$dnf-plugins"
  printf '%s\n' "$plugin" > "$dnf-plugins/blackstart.py"
done`;

/** Gives the machines that have dnf the plugin dnf-origins.py. */
export async function bypassMirrorLists({ docker, guests }: Booted): Promise<void> {
  const input = readFileSync(join(import.meta.dirname, 'dnf-origins.py'));
  await allAfterSettled(
    guests.map((guest) =>
      inGuest(docker, guest, { purpose: 'set up dnf', script: INSTALL, input }),
    ),
  );
}
