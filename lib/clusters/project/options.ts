import { z } from 'zod';
import { duration } from '../../core/schema/duration.ts';
import { file } from '../../core/schema/folder.ts';
import { revealInvisible } from '../../core/text/invisible-characters.ts';
import { nearest } from '../../core/text/suggest.ts';
import type { Wording } from '../../model/deployment/plan.ts';
import { protocolSchemas, protocols } from '../../protocols/index.ts';
import { names } from '../../protocols/options.ts';
import { bmcsOption } from './bmcs/plan.ts';
import { ownClient } from './client/protocol.ts';

const systemSchema = z.discriminatedUnion('protocol', [...protocolSchemas, ownClient.options], {
  error: ({ code, input }) => (code === 'invalid_union' ? unknownProtocol(input) : undefined),
});

function unknownProtocol(system: unknown): string {
  const given = z.object({ protocol: z.string() }).safeParse(system).data?.protocol;
  const known = [...protocols, ownClient].map(({ name }) => name);
  const word = given?.toLowerCase() ?? '';
  // Suggest the protocol that was meant. Very short names are skipped, because any short word resembles them. Of
  // several protocols for one product, the last is the plain one.
  const meant =
    nearest(
      word,
      known.filter((name) => name[0] === word[0] && name.length > 2),
    ) ??
    protocols.findLast(({ name, signature }) => name === word || signature.product.test(word))
      ?.name;
  const advice =
    meant === undefined
      ? `any other product needs \`protocol: ${ownClient.name}\` and your own client (docs/guides/compose-client.md)`
      : `did you mean '${meant}'?`;
  const found = given === undefined ? 'none' : `'${revealInvisible(given)}'`;
  return `expected a protocol (${known.join(', ')}), found ${found}; ${advice}`;
}

export const systemsSchema = z.record(
  z.string().regex(/^[a-z][a-z0-9-]*$/, {
    error: "expected a name of lower-case letters, digits and '-' that starts with a letter",
  }),
  systemSchema,
);

/** The options that a deployment has on every platform. */
export const commonOptions = ({ page }: Wording) =>
  z.strictObject({
    systems: systemsSchema.describe(
      `The clusters in the project, by the name that workloads and targets use; see ${page}.`,
    ),
    afterUp: file
      .exactOptional()
      .describe(
        'Only for Compose: a shell script that forms the clusters (docs/reference/init.md). Default: no script.',
      ),
    operatorStarts: names
      .exactOptional()
      .describe(
        'Services without a restart policy that are started after a boot or a crash, as an operator would. Default: they stay down.',
      ),
    heldBack: names
      .exactOptional()
      .describe(
        'Compose services or Ansible hosts that do not start until a `join` step names them (docs/reference/steps.md#join-and-retire). Default: nothing is held back.',
      ),
    bmcs: bmcsOption
      .exactOptional()
      .describe(
        'The BMC of each machine, or of `all`, for fencing by IPMI (docs/guides/fencing.md). Default: no BMCs.',
      ),
    startWithin: duration
      .exactOptional()
      .describe(
        'The time for the services to become healthy, and again for each cluster to form. Default: 120 s.',
      ),
  });

export type CommonOptions = z.output<ReturnType<typeof commonOptions>>;
