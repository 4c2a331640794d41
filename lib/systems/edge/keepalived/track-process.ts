import type { ChangedLine } from '../../../core/product/file-kind.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { checksAbsentProgram, NO_OP_SCRIPT } from './absent-programs.ts';

/** keepalived.conf(5): the default weight is 1 for a tracked process, but 0 for a script. */
const WEIGHT = 'weight 1';
/** Options that have no equivalent in a script. */
const UNSUPPORTED = /^(param_match|full_command|quorum|quorum_max|fork_delay)$/;
/** How long a process may be down before that is reported, in seconds. */
const DELAY = /^(delay|terminate_delay)$/;

const isTracked = ({ section }: ParsedSetting): boolean =>
  section.startsWith('vrrp_track_process ');

/** Whether a tracked process changes a priority. It does unless its weight is 0. */
export const hasWeightedProcess = (settings: readonly ParsedSetting[]): boolean =>
  settings.some(
    (one) =>
      isTracked(one) &&
      one.name === 'process' &&
      !settings.some(
        (other) => other.section === one.section && `${other.name} ${other.value}` === 'weight 0',
      ),
  );

/**
 * Converts tracked processes to scripts that check for them every second. The kernel reports
 * process exits only in the host's network namespace, and a machine of a run has its own. Modifies
 * `lines`.
 */
export function scriptsForProcesses(
  settings: readonly ParsedSetting[],
  lines: string[],
  programs: readonly string[],
): readonly ChangedLine[] {
  const own = settings.filter(isTracked);
  if (own.length === 0) return [];
  const weighted = new Set(
    own.filter(({ name }) => name === 'weight').map(({ section }) => section),
  );
  const changed = own.flatMap(({ line, section, name, value }): readonly ChangedLine[] => {
    if (UNSUPPORTED.test(name)) return [{ line, key: name, value }];
    if (DELAY.test(name)) {
      return [{ line, key: name, value, becomes: `fall ${Math.max(1, Math.ceil(Number(value)))}` }];
    }
    if (name !== 'process') return [];
    const command = `/usr/bin/pgrep -x ${value.split(' ')[0]}`;
    const script = checksAbsentProgram(command, programs) ? NO_OP_SCRIPT : `script "${command}"`;
    const words = [script, 'interval 1', ...(weighted.has(section) ? [] : [WEIGHT])];
    return [{ line, key: name, value, becomes: words.join('\n    ') }];
  });
  for (const [index, line] of lines.entries()) {
    lines[index] = line
      .replace(/^(\s*)vrrp_track_process\b/, '$1vrrp_script')
      .replace(/^(\s*)track_process\b/, '$1track_script');
  }
  for (const { line, becomes = '' } of changed) lines[line - 1] = becomes;
  return changed;
}
