import { type ZodObject, type ZodType, z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { type Builder, type RecipeDefinition, recipe } from '../../core/schema/recipe.ts';
import { OWN_IMAGE } from '../cluster/image-name.ts';
import { describeVersion, imageOfVersion, type Versions, versionIn } from '../cluster/versions.ts';
import type { Release, Topology } from './topology.ts';

/** The options that every built-in product has. */
export interface VersionOptions {
  readonly version?: string;
  readonly image?: string;
}

/** The options for a version, or for `image:<name>`. */
export function versionOptions(version: string | undefined): VersionOptions {
  if (version === undefined) return {};
  return version.startsWith(OWN_IMAGE) ? { image: version.slice(OWN_IMAGE.length) } : { version };
}

/** The characters of an image reference. */
export const imageReference = z
  .string()
  .regex(/^[a-z\d][\w.:/@-]{0,254}$/i, 'expected the name of an image, such as mariadb:11.4');

/** Like `recipe`, for a topology with the options `version` and `image`. `make` gets only a known `version`. */
export function versionedRecipe<Written extends object, Further = unknown>(
  versions: Versions,
  definition: RecipeDefinition<Written, Further, Topology> & {
    readonly options: Pick<ZodObject, 'extend'>;
  },
): Builder<Written & VersionOptions & Partial<Further>, Topology> {
  const { program, known, aliases = {}, ownImage } = versions;
  const options = definition.options.extend({
    version: z
      .enum([...known, ...Object.keys(aliases)])
      .exactOptional()
      .describe(`The version of ${program} (docs/guides/versions.md). Default: ${known[0]}.`),
    ...(ownImage && {
      image: imageReference
        .exactOptional()
        .describe(`Your own image, built like ${ownImage.like}. Default: the built-in one.`),
    }),
  });
  return recipe<Written & VersionOptions, Topology, Further>({
    ...definition,
    options: options as unknown as ZodType<Written & VersionOptions>,
    make: ({ image, ...given }) => {
      const version =
        given.version === undefined ? undefined : knownVersion(versions, given.version);
      const madeFor = version ?? ownImage?.versionOfTag?.(tagOf(image ?? ''));
      const made = definition.make({ ...given, ...(madeFor && { version: madeFor }) } as Written &
        Partial<Further>);
      // A report must not show a guess as the version of a user's image.
      const { version: _, ...withoutVersion } = made.settings;
      const settings = {
        ...(image ? withoutVersion : made.settings),
        ...(version && { version }),
        ...(image && { image }),
      };
      const release: Release =
        image === undefined
          ? { versions, version: version ?? known[0] }
          : { versions, version: knownVersion(versions, `${OWN_IMAGE}${image}`), settings };
      return onRelease({ ...made, settings }, release);
    },
  });
}

const tagOf = (image: string): string => /^[^@]*:([^:/@]+)(@|$)/.exec(image)?.[1] ?? '';

/** @throws UsageError if the product has no such version, or cannot run from a user's image */
export function knownVersion(versions: Versions, wanted: string): string {
  const { program, known } = versions;
  const version = versionIn(versions, wanted);
  if (version !== undefined) return version;
  const hint = `docs/guides/versions.md lists the versions. For any other, use ${versions.ownImage ? '--image or ' : ''}a Compose project.`;
  throw wanted.startsWith(OWN_IMAGE)
    ? new UsageError(`image: the built-in ${program} cannot run from another image`, { hint })
    : new UsageError(`version of ${program}: expected ${known.join(' or ')}, found '${wanted}'`, {
        hint,
      });
}

const onRelease = (topology: Topology, release: Release): Topology => ({
  ...topology,
  machines: topology.machines.map((machine) => ({
    ...machine,
    services: machine.services.map((service) =>
      service.image === release.versions.image
        ? { ...service, image: imageOfVersion(release.versions, release.version), release }
        : service,
    ),
  })),
});

export interface SystemVersion extends Release {
  readonly system: string;
}

/** Each product of a topology that has versions, under the name of its first system. */
export function versionsIn({ machines }: Topology): readonly SystemVersion[] {
  const all = machines
    .flatMap(({ services }) => services)
    .flatMap(({ system, release }) => (release === undefined ? [] : { system, ...release }));
  return [...Map.groupBy(all, ({ versions }) => versions).values()].flatMap((same) =>
    same.slice(0, 1),
  );
}

/**
 * Why a system gets no prediction, and its outages are not split into phases. Undefined if it gets
 * both.
 */
export function whyNotPredicted(topology: Topology, system: string): string | undefined {
  const own = versionsIn(topology).find((one) => one.system === system);
  if (own === undefined) return undefined;
  const { versions, version } = own;
  const { predicted = versions.known.slice(0, 1) } = versions;
  const isUpgraded = topology.upgrades?.some((one) => one.versions === versions) === true;
  if (predicted.includes(version) && !isUpgraded) return undefined;
  const checked = predicted.map((one) => describeVersion(versions, one)).join(' and ');
  return `Predictions and phases hold only for ${checked}, so there are none ${isUpgraded ? 'with an upgrade' : `for ${describeVersion(versions, version)}`}.`;
}
