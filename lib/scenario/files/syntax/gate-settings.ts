import { z } from 'zod';

const names = z.array(z.string().min(1)).optional();

/** The key `gate` at the top of a blackstart.yaml. It belongs to no scenario. */
export const gateSettingsSchema = z.object({
  gate: z
    .strictObject({
      accept: names.describe(
        'The files and settings that need no test, as with --accept. Only the baseline’s list counts.',
      ),
      retired: names.describe(
        'The units or Compose services that a change stops on purpose. Only the candidate’s list counts.',
      ),
    })
    .optional()
    .describe('Only in blackstart.yaml: settings of the gate; see docs/guides/gate.md.'),
});

export type GateSettings = NonNullable<z.output<typeof gateSettingsSchema>['gate']>;
