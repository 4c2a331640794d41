import type { Caveat } from '../../../core/product/caveat.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { nearest } from '../../../core/text/suggest.ts';

/** The daemon and client types (src/common/entity_name.cc). Section names must match exactly. */
const KINDS = ['global', 'mon', 'mgr', 'osd', 'mds', 'client', 'auth'];

/** Warns about sections that Ceph never reads, such as `[osds]` or `[Global]`. */
export function unreadSections(settings: readonly ParsedSetting[]): readonly Caveat[] {
  const unread = settings.filter(({ section }) => !KINDS.includes(section.split('.')[0] ?? ''));
  return [...Map.groupBy(unread, ({ section }) => section)].flatMap(([section, [setting]]) => {
    if (setting === undefined) return [];
    const [kind = '', ...id] = section.split('.');
    const meant = nearest(kind.toLowerCase(), KINDS);
    const ending = meant === undefined ? '' : `; did you mean [${[meant, ...id].join('.')}]?`;
    return [{ setting, words: `no ceph daemon or client reads the section [${section}]${ending}` }];
  });
}
