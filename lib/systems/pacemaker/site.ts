import { UsageError } from '../../core/errors.ts';
import type { Texts } from '../../core/found-setting.ts';
import type { Product } from '../../core/product.ts';
import type { Stack } from './options.ts';
import { readCib } from './read-cib.ts';
import { hasDevice, listedNodes, readCorosync } from './read-corosync.ts';

/** The machines that an operator's files speak of; 0 nodes where they list none. */
export function siteIn(texts: Texts): Pick<Stack, 'nodes' | 'quorumDevice'> {
  const { settings } = readCorosync(texts);
  const inCib = readCib(texts).settings.filter(({ name }) => name === 'uname').length;
  return { nodes: listedNodes(settings) || inCib, quorumDevice: hasDevice(settings) };
}

export function assertNodes(nodes: number): void {
  if (Number.isInteger(nodes) && nodes >= 2 && nodes <= 7) return;
  throw new UsageError(`pacemaker nodes: expected a whole number from 2 to 7, found ${nodes}`, {
    hint: 'One node has nobody to take over; of a larger cluster, list seven in corosync.conf and the CIB.',
  });
}

/** Quorum depends on how many there are: a site is run with as many nodes as it has. */
export const fitsSite: NonNullable<Product['fits']> = ({ settings }, configurations) => {
  const sites = configurations.map(siteIn);
  const [nodes = 2, other] = new Set(sites.map((site) => site.nodes).filter((count) => count > 0));
  if (other !== undefined) {
    throw new UsageError(
      `pacemaker: expected as many nodes in both configurations, found ${nodes} and ${other}`,
      {
        hint: 'A gate compares on the same machines. Run a scenario with each folder as its `config`.',
      },
    );
  }
  assertNodes(nodes);
  return (
    settings['nodes'] === nodes &&
    settings['quorumDevice'] === sites.some(({ quorumDevice }) => quorumDevice)
  );
};
