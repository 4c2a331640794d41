import { relative } from 'node:path';
import type { Provisioner } from '../plan.ts';
import { copyDigest } from '../project/copy.ts';
import type { AnsibleEvent } from '../provisioning/outcome.ts';

/** Identifies the files to which the places of a `Usage` refer. */
export const versionOf = (provisioner: Provisioner): string => copyDigest(provisioner).slice(0, 12);

/** The name of a copied file in marks and in the gate. */
export const nearName = ({ workingFolder }: Provisioner, file: string): string =>
  relative(workingFolder, file);

/** The marks of each Ansible that a command has started, and the files that any program has read. */
export const marksOf = (
  events: readonly AnsibleEvent[],
  filesRead: readonly string[],
): string[] => [
  ...new Set([
    ...events.flatMap((event) => (event.type === 'used' ? event.marks : [])),
    ...filesRead.map((file) => `read ${file}`),
  ]),
];

export const filesIn = (marks: readonly string[]): readonly string[] =>
  [...new Set(marks)].flatMap((mark) => /^read (.*)/s.exec(mark)?.[1] ?? []);
