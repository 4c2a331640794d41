import type { Recorder } from '../../history/history.ts';
import type { Timeline } from '../../history/timeline.ts';
import type { FileChange } from '../../model/scenario/platform.ts';

/** A recorder that also gets the changes of files, and follows the phases of its run. */
export interface RenameRecorder extends Recorder {
  onFile(change: FileChange): void;
}

const AGAIN_AFTER_MS = 1_000;
const MOST_OF_A_MACHINE = 500;

/** On a whole machine, the operating system and its Docker rename files too. */
const OF_SYSTEM =
  /^\/(etc|root|tmp|var\/(tmp|log|cache|lib\/(apt|dpkg|systemd|containerd|docker(?!\/volumes))))\//;

/** Records the renames in the services' data, from the chaos phase until the load has ended. */
export function withRenames(recorder: Recorder, timeline: Timeline): RenameRecorder {
  const lastAt = new Map<string, number>();
  const counts = new Map<string, number>();
  let isRecording = false;
  return {
    record: (event) => {
      if (event.type === 'phase') isRecording = ['chaos', 'heal', 'settle'].includes(event.phase);
      if (event.type === 'end') isRecording = false;
      recorder.record(event);
    },
    onFile: ({ machine, service, change, path }) => {
      if (!isRecording || change !== 'renamed') return;
      if (service === undefined && OF_SYSTEM.test(path)) return;
      const [t, key, count] = [timeline.now(), `${machine}:${path}`, counts.get(machine) ?? 0];
      if (count >= MOST_OF_A_MACHINE || t - (lastAt.get(key) ?? -Infinity) < AGAIN_AFTER_MS) return;
      lastAt.set(key, t);
      counts.set(machine, count + 1);
      recorder.record({ t, type: 'file', machine, change, path });
    },
  };
}
