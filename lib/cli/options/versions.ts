import { type Command, InvalidArgumentError } from 'commander';
import { OWN_IMAGE } from '../../model/cluster/image-name.ts';
import { imageReference } from '../../model/scenario/versioned.ts';
import type { VersionChoices } from '../../run/selection/with-versions.ts';

export interface VersionFlags {
  readonly version?: VersionChoices | undefined;
  readonly image?: VersionChoices | undefined;
}

/** Adds `--version` and `--image`. With an arm of a gate, they are `--candidate-version` and so on. */
export function withVersionOptions(command: Command, arm?: 'baseline' | 'candidate'): Command {
  const [prefix, whose] = arm === undefined ? ['', ''] : [`${arm}-`, `for the ${arm}: `];
  return command
    .option(
      `--${prefix}version <[system=]version>`,
      `${whose}this version of the product, such as 11.8 or galera=11.8 (docs/guides/versions.md)`,
      parseChoice,
    )
    .option(
      `--${prefix}image <[system=]image>`,
      `${whose}your own image in place of the built-in one`,
      (text, before?: VersionChoices) => {
        if (imageReference.safeParse(text.replace(/^[^=]*=/, '')).success)
          return parseChoice(text, before);
        throw new InvalidArgumentError('Expected the name of an image, such as mariadb:11.4.');
      },
    );
}

function parseChoice(text: string, before: VersionChoices = {}): VersionChoices {
  const [, system = '', value = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(text) ?? [];
  if (value === '' || system in before)
    throw new InvalidArgumentError('Expected one value for each system.');
  return { ...before, [system]: value };
}

/** The choice for each system. `--image` overrides `--version`. */
export const choicesOf = ({ version, image = {} }: VersionFlags): VersionChoices => ({
  ...version,
  ...Object.fromEntries(
    Object.entries(image).map(([system, name]) => [system, `${OWN_IMAGE}${name}`]),
  ),
});
