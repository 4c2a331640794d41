/** Products that a suite runs, where its name does not say it. */
const products: Readonly<Record<string, readonly string[]>> = {
  'control-plane': [
    ...['control-plane', 'galera', 'rabbitmq', 'redis', 'memcached', 'edge', 'keystone'],
  ],
  drives: ['drives', 'drive', 'ledger'],
  'compute-host': ['compute-host', 'openstack'],
  messaging: ['messaging', 'rpc', 'rabbitmq'],
  'controls-alone': ['controls', 'galera', 'rabbitmq'],
};

/**
 * Whether a file is about what a suite runs: its scenarios, its system, its image or its configuration. What all
 * suites share is about none of them.
 */
export function isAbout(suite: string, file: string): boolean {
  if (/\.md$|^(docs|reports)\/|^lib\/.*\.test\.ts$/.test(file)) return false;
  const names = products[suite] ?? [suite.split('-')[0] ?? suite];
  return file
    .split('/')
    .some((part) =>
      names.some(
        (name) => part === name || (/^[-.]/.test(part.slice(name.length)) && part.startsWith(name)),
      ),
    );
}
