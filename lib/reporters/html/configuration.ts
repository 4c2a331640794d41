import { formatMs } from '../../core/duration.ts';
import type { Fact, History } from '../../core/history.ts';
import type { Subject } from '../../core/measure.ts';
import { type Html, html } from './markup.ts';

/** The configuration of the system and the workload that a finding is about. */
export function configurationOf({ header }: History, subject: Subject): Html | undefined {
  const workload = header.workloads.find(({ name }) => name === subject.workload);
  const system = subject.system ?? workload?.system;
  const load = workload && {
    load: `${workload.lanes} clients, one operation every ${formatMs(workload.intervalMs)}`,
    deadline: formatMs(workload.deadlineMs),
    ...workload.settings,
  };
  const facts = { ...settingsOf(header.topology.settings, system), ...load };
  const lines = header.configuration?.[system ?? ''] ?? [];
  if (Object.keys(facts).length === 0 && lines.length === 0) return undefined;
  return html`<h3>Configuration</h3>
<dl class="configuration">${Object.entries(facts).map(([name, fact]) => html`<dt>${name}</dt><dd>${String(fact)}</dd>`)}</dl>
${lines.length > 0 ? html`<details class="rest"><summary>Files of ${system} <span class="soft">${lines.length} lines</span></summary><ol class="events files">${lines.map((line) => html`<li>${line}</li>`)}</ol></details>` : undefined}`;
}

/** If several systems share the machines, each setting begins with the name of its system. */
function settingsOf(
  settings: Readonly<Record<string, Fact>>,
  system: string | undefined,
): Readonly<Record<string, Fact>> {
  const own = Object.entries(settings).filter(([name]) => name.startsWith(`${system} `));
  return own.length === 0 ? settings : Object.fromEntries(own);
}
