import { BlockList, isIPv4 } from 'node:net';
import type { SiteDecisions } from '../../core/file-kind.ts';

/** A daemon needs an address in `public_network`; those of the monitors tell where the site's machines are. */
export const cephDecisions: SiteDecisions = (settings) => {
  const wordsOf = (names: RegExp, word: RegExp): readonly string[] =>
    settings.flatMap(({ name, value }) => (names.test(name) ? (value.match(word) ?? []) : []));
  const networks = new BlockList();
  for (const network of wordsOf(/^public_network$/, /[\d.]+\/\d+/g)) {
    const [address = '', bits] = network.split('/');
    if (isIPv4(address) && Number(bits) <= 32) networks.addSubnet(address, Number(bits));
  }
  const monitors = wordsOf(/^mon_(host|addr)$/, /[\d.]+/g).filter(isIPv4);
  const isApart = networks.rules.length > 0 && monitors.some((one) => !networks.check(one));
  return {
    'monitors outside public_network': isApart ? 'some' : 'none',
    'clients know one monitor alone': new Set(monitors).size === 1,
    'a protocol that clients may speak is off (ms_bind_msgr1, ms_bind_msgr2)':
      wordsOf(/^ms_bind_msgr[12]$/, /^(false|0)$/g).length > 0,
    'the fsid, which its disks have as well': wordsOf(/^fsid$/, /\S+/g)
      .join()
      .toLowerCase(),
  };
};
