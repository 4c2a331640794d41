import { addressOf, type ConfiguredListener } from '../../../core/product/listener.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';

/** The listeners of uWSGI. It listens only on these sockets. */
export const uwsgiListeners = (
  settings: readonly ParsedSetting[],
): readonly ConfiguredListener[] => [
  {
    at: settings
      .filter(({ name }) =>
        /^(http|https|http-socket|https-socket|socket|uwsgi-socket)$/.test(name),
      )
      .map((setting) => addressOf(setting, setting.value.split(',')[0] ?? '')),
  },
];
