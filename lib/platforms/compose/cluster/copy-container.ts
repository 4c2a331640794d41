import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type Docker from 'dockerode';
import { type Programs, prefixed, prefixOf } from '../../docker/api/own-sync.ts';
import { statusOf } from '../../docker/api/refusals.ts';

/** What is needed to create a container like one that Compose has created. */
export interface Template {
  readonly docker: Docker;
  readonly info: Docker.ContainerInspectInfo;
  /** The name of the container that owns its network namespace. */
  readonly namespace: string;
  /** The configs and secrets that Compose has copied into it, instead of mounting them. */
  readonly copiedFiles: readonly string[];
}

/** Creates a container with the settings and the mounts of the template, and the copied files of `from`. */
export async function createLike(
  { docker, info, namespace, copiedFiles }: Template,
  from: Docker.Container,
  { HostConfig: host, ...changes }: Docker.ContainerCreateOptions,
): Promise<Docker.Container> {
  // Docker has added these, and refuses them together with a shared network namespace.
  const { Hostname: _, Domainname: __, ExposedPorts: ___, ...config } = info.Config;
  const created = await docker.createContainer({
    ...config,
    ...changes,
    HostConfig: { ...info.HostConfig, NetworkMode: `container:${namespace}`, ...host },
  });
  for (const path of copiedFiles) await copy(path, from, created);
  return created;
}

/** The settings that a container takes from its image, unless the project sets them. */
const OF_IMAGE = ['Cmd', 'Entrypoint', 'User', 'WorkingDir', 'Healthcheck', 'StopSignal'] as const;

/** The template as Compose would have made it from another image. */
export async function onImage(template: Template, imageId: string): Promise<Template> {
  const { docker, info } = template;
  if (imageId === info.Image) return template;
  const configOf = async (
    id: string,
  ): Promise<Readonly<Record<string, unknown>> & Programs & { readonly Env?: string[] }> => {
    const { Config: config } = await docker.getImage(id).inspect();
    return { ...config, ...prefixed(prefixOf(info.Config), config) };
  };
  const [old, next] = await Promise.all([configOf(info.Image), configOf(imageId)]);
  const own: Readonly<Record<string, unknown>> = { ...info.Config };
  const inherited = OF_IMAGE.filter((key) => isDeepStrictEqual(own[key] || null, old[key] || null))
    // An entrypoint of the project also discards the command of the image.
    .filter(
      (key) =>
        key !== 'Cmd' || isDeepStrictEqual(own['Entrypoint'] || null, old.Entrypoint || null),
    );
  const Config = {
    ...info.Config,
    ...Object.fromEntries(inherited.map((key) => [key, next[key]])),
    Image: imageId,
    Env: info.Config.Env.filter((entry) => !old.Env?.includes(entry)),
  };
  // Docker would take a missing test from the image, without the prefix.
  if (Config.Healthcheck)
    Config.Healthcheck = { Test: next.Healthcheck?.Test, ...Config.Healthcheck };
  return { ...template, info: { ...info, Config } };
}

const NOT_FOUND = 404;

/** Docker extracts only into an existing folder. If there is none, the whole folder is copied. */
async function copy(path: string, from: Docker.Container, to: Docker.Container): Promise<void> {
  const folder = posix.dirname(path);
  const isThere = await to.infoArchive({ path: folder }).then(
    () => true,
    (error: unknown) => {
      if (statusOf(error) !== NOT_FOUND) throw error;
      return false;
    },
  );
  if (!isThere) return copy(folder, from, to);
  await to.putArchive(await from.getArchive({ path }), { path: folder });
}
