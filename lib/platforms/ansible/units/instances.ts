/** A larger number is usually a port, which stays the same. */
const NUMBERED = /^(.+@)(\d{1,3})$/;

const ENDINGS: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' };

/**
 * The numbered instances of a machine by their position: `app@1st` is the one with the lowest number. A cluster may
 * give out the numbers in another order at each provisioning.
 */
export function instancesByPosition(running: readonly string[]): ReadonlyMap<string, string> {
  const ordinals = new Intl.PluralRules('en', { type: 'ordinal' });
  const numbered = running
    .filter((name) => NUMBERED.test(name))
    .toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  return new Map(
    [...Map.groupBy(numbered, (name) => name.replace(NUMBERED, '$1'))].flatMap(([template, own]) =>
      own.map((name, index) => {
        const ending = ENDINGS[ordinals.select(index + 1)] ?? 'th';
        return [`${template}${index + 1}${ending}`, name] as const;
      }),
    ),
  );
}
