import { createHash } from 'node:crypto';
import type Docker from 'dockerode';

/**
 * Identifies an image by the digests of its layers and by its settings. Its id would not do, because Docker's two image
 * stores give one image different ids.
 */
export function imageDigest({ RootFS: files, Config: config }: Docker.ImageInspectInfo): string {
  const settings = Object.entries(config ?? {})
    .filter(([key, value]) => SETTINGS.includes(key) && Object.keys(value ?? {}).length > 0)
    .toSorted(([one], [other]) => (one < other ? -1 : 1));
  const text = JSON.stringify([files.Layers, settings]);
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

/** Versions of Docker differ in the other keys, and in how they print empty ones. */
const SETTINGS: readonly string[] = [
  'Env',
  'Cmd',
  'Entrypoint',
  'User',
  'WorkingDir',
  'Volumes',
  'ExposedPorts',
  'Labels',
  'Healthcheck',
  'StopSignal',
  'OnBuild',
  'Shell',
];
