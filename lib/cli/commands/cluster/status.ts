import { Command } from 'commander';
import { monotonicClock } from '../../../core/async/clock.ts';
import { takeSignals } from '../../../core/async/signals.ts';
import { printable } from '../../../core/text/printable.ts';
import { daemonNames } from '../../../history/stored-names.ts';
import { render } from '../../../report/live/render.ts';
import type { LiveState } from '../../../report/live/state.ts';
import {
  type Cluster,
  clusterGoneError,
  clusters,
  runningCluster,
} from '../../../tools/by-hand/clusters.ts';
import { sendRequest } from '../../../tools/by-hand/daemon/client.ts';
import type { DaemonResponse } from '../../../tools/by-hand/daemon/protocol.ts';
import { mayRedraw, useColour } from '../../terminal/detect.ts';
import { coloured } from '../../terminal/printable.ts';
import { painter, screenOf } from '../../terminal/screen.ts';
import { type ClusterFlags, nameOption } from './name-option.ts';

interface StatusFlags extends ClusterFlags {
  readonly watch?: true;
  readonly json?: true;
}

/** The refresh interval of `--watch`. */
const EVERY_MS = 500;

const WIDTH = 100;

/** `blackstart status`: shows roles, active faults and the load. */
export function statusCommand(): Command {
  return new Command('status')
    .addOption(nameOption())
    .option('--watch', 'keep refreshing until Ctrl-C')
    .option('--json', 'print the status as JSON (with --watch, one line for each refresh)')
    .addHelpText('after', '\nExamples:\n  blackstart status\n  blackstart status --watch')
    .action(async ({ name, watch, json }: StatusFlags) => {
      const all = clusters(process.env);
      if (name === undefined && all.length > 1 && watch !== true)
        return showAll(all, json === true);
      const cluster = runningCluster(name, process.env);
      if (watch === true) return watchStatus(cluster, json === true);
      const state = await stateOf(cluster);
      console.log(
        json === true ? JSON.stringify(state, null, 2) : coloured(lines(state).join('\n')),
      );
    });
}

type ClusterStatus = DaemonResponse<'status'>;

const stateOf = (cluster: Cluster): Promise<ClusterStatus> =>
  sendRequest(cluster, { order: 'status' });

/** The cast is safe because the daemon is of the same release. */
const liveState = (live: unknown): LiveState => daemonNames.fromStored(live) as LiveState;

function lines({ folder, live }: ClusterStatus): readonly string[] {
  const colour = useColour(process.stdout);
  const columns = (process.stdout.columns ?? WIDTH) - 1;
  const text = render(liveState(live), { columns, rows: Number.MAX_SAFE_INTEGER, colour });
  return [...text, ...(folder === '' ? [] : ['', `recorded in ${printable(folder)}`])];
}

/** Shows all clusters. For one without a daemon, it shows what happened to it. */
async function showAll(all: readonly Cluster[], json: boolean): Promise<void> {
  const shown = await Promise.all(
    all.map(async (cluster) => ({
      cluster,
      state: cluster.state === 'alive' ? await stateOf(cluster) : undefined,
    })),
  );
  if (json) {
    const values = shown.map(({ cluster, state }) => ({
      name: cluster.name,
      state: cluster.state,
      ...state,
    }));
    console.log(JSON.stringify(values, null, 2));
    return;
  }
  const texts = shown.map(({ cluster, state }) =>
    state === undefined
      ? printable(
          `! ${clusterGoneError(cluster).message}\n  next: ${clusterGoneError(cluster).hint}`,
        )
      : lines(state).join('\n'),
  );
  console.log(coloured(texts.join('\n\n')));
}

/** Refreshes the status: in place on a terminal, otherwise by printing it again. */
async function watchStatus(cluster: Cluster, json: boolean): Promise<void> {
  const isDrawn = !json && mayRedraw(process.stdout, process.env);
  const screen = screenOf(process.stdout);
  const block = painter(screen);
  const stopping = new AbortController();
  using taken = takeSignals(['SIGINT'], () => {
    stopping.abort();
    // A second Ctrl-C ends the wait for a daemon that does not answer.
    taken[Symbol.dispose]();
  });
  try {
    while (!stopping.signal.aborted) {
      const state = await stateOf(cluster);
      if (json) console.log(JSON.stringify(state));
      else if (!isDrawn) console.log(coloured(`${lines(state).join('\n')}\n`));
      else if (screen.isIdle()) {
        const { columns, rows } = screen;
        const sheet = { columns: columns - 1, rows: rows - 1, colour: useColour(process.stdout) };
        block.paint(render(liveState(state.live), sheet));
      }
      await monotonicClock.sleep(EVERY_MS, stopping.signal).catch(() => 'stopped by Ctrl-C');
    }
  } finally {
    // The last frame stays on the screen.
    if (isDrawn) await screen.flushed();
  }
}
