/** Plugins that only watch a broker, and come with it: www.rabbitmq.com/docs/3.13/plugins. */
const WATCHERS = /^rabbitmq_(prometheus|top)$/;

/** Where logs lie. */
const OF_SITE = /^(export\s+)?(RABBITMQ_)?(LOG_BASE|LOGS)=/;

/** What enabled_plugins or a file of the environment decides, in one spelling. */
export function decidedAtStart(text: string): string {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#%]/.test(line) && !OF_SITE.test(line));
  const [, plugins] = /^\[((?:\s*\w+\s*(?:,\s*\w+\s*)*)?)\]\s*\.$/.exec(lines.join(' ')) ?? [];
  if (plugins === undefined) return lines.join('\n');
  return (plugins.match(/\w+/g) ?? [])
    .filter((name) => !WATCHERS.test(name))
    .toSorted()
    .join();
}
