import type { Caveat } from '../../core/caveat.ts';
import type { FoundSetting } from '../../core/found-setting.ts';

/** Constraints, groups and clones of a whole CIB that name a resource which it does not have: such a CIB is refused. */
export function missingResources(settings: readonly FoundSetting[]): readonly Caveat[] {
  // Tags and templates can be named, too; XML has its tags within one setting.
  const known = new Set(settings.map(({ section }) => section.split(' ')[1]?.replace(/:$/, '')));
  if (settings.some(({ section, value }) => /^(tags|xml)\b/.test(section) && value !== ''))
    return [];
  return settings
    .filter(({ file }) => file.startsWith('cib.'))
    .flatMap((setting) =>
      namedIn(setting)
        .filter((id) => !known.has(id))
        .map(
          (id): Caveat => ({
            setting,
            words: `${setting.section} names ${id}, which is no resource: Pacemaker refuses the CIB`,
            stops: true,
          }),
        ),
    );
}

function namedIn({ file, section, name, value }: FoundSetting): readonly string[] {
  if (name === 'has') return idsAmong(value.split(' '));
  if (!/^(location|coll?ocation|order) /.test(section)) return [];
  if (file.endsWith('.xml'))
    return value.match(/(?<=(?:^|[ (])(?:rsc|with-rsc|first|then|id)=)[^\s)]+/g) ?? [];
  return idsAmong(value.split(' ', section.startsWith('location') ? 1 : undefined));
}

/** `web` and `servers:Promoted`, but no score (`inf:`), option or bracket. */
const idsAmong = (words: readonly string[]): readonly string[] =>
  words
    .flatMap((word) => /^([a-z_][\w.-]*)(?::\w+)?$/i.exec(word)?.[1] ?? [])
    .filter((id) => id !== '_rsc_set_');
