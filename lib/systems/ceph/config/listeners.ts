import { addressOf, type ConfiguredListener } from '../../../core/product/listener.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';

/** The settings that select the addresses a daemon listens on, and what connects to each. */
const LISTENERS = [
  { of: 'its clients', names: /^public_(addr|network|bind_addr)$/ },
  { of: 'other daemons', names: /^cluster_(addr|network|bind_addr)$/ },
];

export const cephListeners = (
  settings: readonly ParsedSetting[],
): readonly ConfiguredListener[] => [
  ...LISTENERS.map(({ of, names }) => ({
    of,
    at: settings
      .filter(({ name }) => names.test(name))
      .flatMap((setting) =>
        setting.value
          .split(/[,\s]+/)
          .filter((one) => one !== '')
          .map((one) => addressOf(setting, one.replace(/\/\d+$/, ''))),
      ),
  })),
  {
    of: 'the object gateway',
    at: settings
      .filter(({ name }) => name === 'rgw_frontends')
      .flatMap((setting) =>
        [...setting.value.matchAll(/\b(?:ssl_)?endpoint=(\S+)/g)].map(([, one = '']) =>
          addressOf(setting, one),
        ),
      ),
  },
];
