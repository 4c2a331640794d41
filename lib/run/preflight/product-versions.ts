import { HarnessError, UsageError } from '../../core/errors/errors.ts';
import { OWN_IMAGE } from '../../model/cluster/image-name.ts';
import { imageOfVersion, PRODUCT_VERSION } from '../../model/cluster/versions.ts';
import type { Release, Topology } from '../../model/scenario/topology.ts';
import { versionsIn } from '../../model/scenario/versioned.ts';
import { runInSandbox } from '../../platforms/docker/api/sandbox.ts';
import { ensureOwnImage } from '../../platforms/docker/images/own-image.ts';
import type { PullOptions } from '../../platforms/docker/images/pull.ts';
import type { Ready } from '../../platforms/docker/setup/set-up.ts';

/** The answers by image. An image does not change. */
const answers = new Map<string, Promise<string>>();

/** Asks the programs in a topology's images for their exact versions, also those that it is upgraded to. */
export async function productVersions(
  topology: Topology,
  { docker, images }: Ready,
): Promise<Readonly<Record<string, string>>> {
  const ask = async (
    { versions, version }: Release,
    suffix: string,
  ): Promise<readonly string[][]> => {
    const tag = images.get(imageOfVersion(versions, version)) ?? '';
    const answer =
      answers.get(tag) ??
      runInSandbox(docker, { tag, script: versions.ask }).then((result) =>
        'output' in result ? result.output : '',
      );
    answers.set(tag, answer);
    const lines = (await answer)
      .trim()
      .split('\n')
      .map((line) => line.trim().split(' '));
    if (lines.some((words) => words.length !== 2)) {
      throw new HarnessError(
        'VERSION',
        `${versions.program} in ${tag} did not report its version: ${await answer}`,
        { hint: 'Run `blackstart doctor`.' },
      );
    }
    return lines.map(([name, exact = '']) => [`${PRODUCT_VERSION}${name}${suffix}`, exact]);
  };
  const asked = await Promise.all([
    ...versionsIn(topology).map((release) => ask(release, '')),
    ...(topology.upgrades ?? []).map((release) =>
      ask(release, ` after the upgrade to ${release.version}`),
    ),
  ]);
  return Object.fromEntries(asked.flat());
}

/** The versions of these topologies that are a user's own images. */
export const ownImagesIn = (topologies: readonly Topology[]): readonly Release[] =>
  topologies
    .flatMap((topology) => [...versionsIn(topology), ...(topology.upgrades ?? [])])
    .filter(({ version }) => version.startsWith(OWN_IMAGE));

/** @throws UsageError if the image is missing, for another architecture, of another product, or cannot run its topology */
export async function checkOwnImage(release: Release, options: PullOptions): Promise<void> {
  const { versions, version } = release;
  const name = version.slice(OWN_IMAGE.length);
  const { like, programs = [] } = versions.ownImage ?? {};
  await ensureOwnImage(name, options);
  const script = `command -v apt-get > /dev/null || exit 2; for name in ${programs.join(' ')}; do command -v $name && exit; done; exit 1`;
  // The sandbox itself needs bash, which an Alpine image lacks.
  const result = await runInSandbox(options.docker, { tag: name, script }).catch(() => undefined);
  const exitCode = result !== undefined && 'exitCode' in result ? result.exitCode : undefined;
  if (exitCode === 0) return assertFitsTopology(name, release, options);
  const found = exitCode === 1 ? `no ${programs.join(' or ')} in it` : 'no Debian or Ubuntu in it';
  throw new UsageError(
    `image ${name}: expected an image of ${versions.program} like the official ${like}, found ${found}`,
    {
      hint: 'docs/guides/versions.md lists what it must have. A Compose project can run any image.',
    },
  );
}

/** A topology is made before Docker is asked, so its version may be only a guess from the image's tag. */
async function assertFitsTopology(
  name: string,
  { versions, settings }: Release,
  { docker }: PullOptions,
): Promise<void> {
  const { lacks, versionOfTag } = versions.ownImage ?? {};
  if (lacks === undefined || settings === undefined) return;
  const result = await runInSandbox(docker, { tag: name, script: versions.ask });
  const [, exact = ''] = 'output' in result ? result.output.trim().split(/\s/) : [];
  const lacking = lacks(exact, settings);
  if (lacking === undefined) return;
  throw new UsageError(
    `image ${name}: expected a version with ${lacking}, found ${versions.program} ${exact}`,
    {
      hint: `Set the topology's \`version\` to '${versionOfTag?.(exact)}'. Without that setting, an image with the tag ${exact} does the same.`,
    },
  );
}
