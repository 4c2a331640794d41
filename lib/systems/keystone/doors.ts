import { addressOf, type Door } from '../../core/door.ts';
import type { FoundSetting } from '../../core/found-setting.ts';

/** The listeners of uWSGI. It listens only on these sockets. */
export const uwsgiDoors = (settings: readonly FoundSetting[]): readonly Door[] => [
  {
    at: settings
      .filter(({ name }) =>
        /^(http|https|http-socket|https-socket|socket|uwsgi-socket)$/.test(name),
      )
      .map((setting) => addressOf(setting, setting.value.split(',')[0] ?? '')),
  },
];
