import { addressOf, type ConfiguredListener } from '../../../core/product/listener.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';

/** The settings for listen addresses. The last occurrence of each wins. */
const LISTENERS = [
  { name: 'bind_address', port: '3306' },
  { name: 'gmcast.listen_addr', port: '4567', of: 'other nodes' },
  // The address that the node advertises to donors for state transfers.
  { name: 'wsrep_node_address', port: '4568', of: 'state transfers' },
];

/** bind_address may have several addresses (mysqld.cc, network_init). */
export const galeraListeners = (
  settings: readonly ParsedSetting[],
): readonly ConfiguredListener[] =>
  LISTENERS.map(({ name, port, ...of }) => {
    const setting = lastOf(settings, name);
    const reported = setting === undefined ? [] : setting.value.split(',');
    return {
      ...of,
      at: reported.flatMap((one) =>
        setting === undefined
          ? []
          : [addressOf(setting, one.trim().replace(/^(tcp|ssl):\/\//, ''), port)],
      ),
    };
  });
