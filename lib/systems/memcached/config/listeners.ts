import { addressOf, type ConfiguredListener } from '../../../core/product/listener.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';

const PORT = '11211';

/**
 * The listeners of memcached. -s disables TCP. -l may be repeated, or list several addresses (main
 * in memcached.c).
 */
export function memcachedListeners(
  settings: readonly ParsedSetting[],
): readonly ConfiguredListener[] {
  const socket = lastOf(settings, '-s');
  if (socket !== undefined) return [{ at: [addressOf(socket, socket.value)] }];
  const port = lastOf(settings, '-p')?.value ?? PORT;
  return [
    {
      at: settings
        .filter(({ name }) => name === '-l')
        .flatMap((setting) =>
          setting.value.split(',').map((one) => addressOf(setting, one.trim(), port)),
        ),
    },
  ];
}
