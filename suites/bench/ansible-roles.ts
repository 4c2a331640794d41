import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readProject } from '../../lib/platforms/ansible/project/read.ts';
import { timingTable } from './tables.ts';
import { elapsed, timed } from './timing.ts';

const ROUNDS = 3;
const AT_MOST_TIMES = 10;

/** The time to read one play for two hosts. Each role has 35 templated defaults, of which 5 need facts. */
export async function rolesReading(): Promise<string> {
  const few = await timed(ROUNDS, () => timeReading(5));
  const many = await timed(ROUNDS, () => timeReading(50));
  const times = many.medianMs / few.medianMs;
  return [
    timingTable([
      { what: 'reading 5 roles', timing: few },
      { what: 'reading 50 roles', timing: many },
    ]),
    `50 roles take ${times.toFixed(1)} times as long; the target of ${AT_MOST_TIMES} is ${times <= AT_MOST_TIMES ? 'met' : 'missed'}.`,
  ].join('\n');
}

async function timeReading(count: number): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-bench-'));
  const write = (name: string, text: string): string => {
    const path = join(folder.path, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  };
  const roles = Array.from({ length: count }, (_, index) => `role${index}`);
  for (const role of roles) {
    const defaults = Array.from({ length: 35 }, (_, index) => {
      const source = index < 5 ? 'ansible_facts.fqdn' : 'inventory_hostname';
      return `${role}_${index}: "{{ ${source} }}-${role}-${index}"`;
    });
    write(`roles/${role}/defaults/main.yml`, defaults.join('\n'));
    write(`roles/${role}/tasks/main.yml`, '- ping:');
  }
  const options = {
    folders: [folder.path],
    // With this comment, no earlier answer fits.
    inventory: [write('hosts', `# ${folder.path}\ndb[1:2]`)],
    playbooks: [write('site.yml', `- { hosts: all, roles: [${roles.join(', ')}] }`)],
  };
  return await elapsed(async () => readProject(options));
}
