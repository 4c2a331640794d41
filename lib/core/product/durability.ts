import { lastOf, type ParsedSetting } from './parsed-setting.ts';

/** The configured value of a setting that affects data loss (RPO), not downtime. */
export interface DurabilitySetting {
  readonly system: string;
  readonly knob: string;
  readonly value: string;
  /** Which acknowledged writes a fault can lose. */
  readonly loses: string;
}

/** A setting that affects data loss, and what each of its values can lose. */
export interface DurabilityOption {
  readonly knob: string;
  /** The product's default. */
  readonly unset: string;
  readonly loses: Readonly<Record<string, string>>;
}

export const NOTHING_LOST = 'nothing that was acknowledged';
export const UNKNOWN_LOSS = 'an unknown amount (this value is not recognised)';

/**
 * The durability settings in effect. `settings` are in the order in which the product reads them,
 * and the last one wins.
 */
export const durabilityIn = (
  system: string,
  settings: readonly ParsedSetting[],
  knobs: readonly DurabilityOption[],
): readonly DurabilitySetting[] =>
  knobs.map(({ knob, unset, loses }) => {
    const value = lastOf(settings, knob)?.value ?? unset;
    return { system, knob, value, loses: loses[value] ?? UNKNOWN_LOSS };
  });
