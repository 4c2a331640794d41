import { addSecrets } from '../../../core/text/known-secrets.ts';
import { maskerOf } from '../../../core/text/masker.ts';
import type { Provisioner } from '../plan.ts';
import { type MaybeSecret, secretsAmong } from '../project/variables.ts';
import { taskMasker } from './task-names.ts';

/** They also know the secrets that only the running Ansible reports. */
export interface Masks {
  readonly text: (text: string) => string;
  readonly task: (name: string) => string;
  learn(values: MaybeSecret): void;
  learned(): string[];
}

export function masksOf(known: readonly string[], provisioner: Provisioner): Masks {
  const secrets = new Set(known);
  const make = () => ({
    text: maskerOf([...secrets]),
    task: taskMasker([...secrets], provisioner),
  });
  let current = make();
  return {
    text: (text) => current.text(text),
    task: (name) => current.task(name),
    learned: () => [...secrets.difference(new Set(known))],
    learn: (values) => {
      const added = secretsAmong(values).filter((one) => !secrets.has(one));
      for (const one of added) secrets.add(one);
      addSecrets(added);
      if (added.length > 0) current = make();
    },
  };
}
