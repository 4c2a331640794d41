import { IMAGES_FOLDER } from '../../../platforms/docker/images/built-in.ts';
import { setUp } from '../../../platforms/docker/setup/set-up.ts';
import { startDaemon } from '../../../tools/by-hand/bring-up.ts';
import { removeClusterState, reserveName } from '../../../tools/by-hand/clusters.ts';
import { sendRequest } from '../../../tools/by-hand/daemon/client.ts';
import type { DaemonResponse } from '../../../tools/by-hand/daemon/protocol.ts';
import { showInterruptible } from '../../terminal/activity.ts';

/**
 * Starts a cluster's daemon and waits until the cluster is ready. The set-up, which may prompt the
 * user or take minutes, is done before the daemon starts.
 *
 * @param images the folders of images/ that the cluster needs
 */
export async function startCluster(
  asked: Parameters<typeof reserveName>[0],
  images: readonly string[],
): Promise<DaemonResponse<'stand'>> {
  const place = reserveName(asked, process.env);
  using activity = showInterruptible();
  const { progress, confirm, signal } = activity;
  try {
    await setUp({
      images,
      folder: IMAGES_FOLDER,
      env: process.env,
      progress,
      confirm,
      signal,
    });
    signal.throwIfAborted();
    await startDaemon(place, process.env);
  } catch (error) {
    removeClusterState(place);
    throw error;
  }
  const cluster = { place, name: asked.name };
  let cancelled: Promise<unknown> | undefined;
  const cancel = (): void => {
    cancelled = sendRequest(cluster, { order: 'down' }).catch(() => 'it has already ended');
  };
  // The signal may have come while the daemon was loading.
  if (signal.aborted) cancel();
  else signal.addEventListener('abort', cancel, { once: true });
  try {
    const running = await sendRequest(cluster, { order: 'stand' }, progress);
    signal.throwIfAborted();
    return running;
  } finally {
    await cancelled;
  }
}
