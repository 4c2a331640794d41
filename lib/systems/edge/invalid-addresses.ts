import { isIP } from 'node:net';
import type { Caveat } from '../../core/caveat.ts';
import type { FoundSetting } from '../../core/found-setting.ts';

/** Addresses that keepalived skips, and no machine of the site gets: "parsed invalid IP" (2.2.7, `keepalived -t`). */
export const invalidAddresses = (settings: readonly FoundSetting[]): readonly Caveat[] =>
  settings
    .filter(({ section, name }) => /\bvirtual_ipaddress(_excluded)?$/.test(section) && isNone(name))
    .map((setting) => ({
      setting,
      words: `keepalived skips the virtual address '${setting.name}', and no machine gets it: expected an IP address`,
      stops: true,
    }));

/** What may stand before another address in a line, as it belongs to the first. */
const BEFORE = /^(brd|broadcast|peer|preferred_lft)$/;

/** Of several addresses in one line keepalived takes the first: "Unknown configuration entry" (2.2.7, `keepalived -t`). */
export const furtherAddresses = (settings: readonly FoundSetting[]): readonly Caveat[] =>
  settings
    .filter(({ section }) => /\bvirtual_ipaddress(_excluded)?$/.test(section))
    .flatMap((setting) => {
      const words = setting.value.split(' ');
      const other = words.find(
        (word, index) => isAddress(word) && !BEFORE.test(words[index - 1] ?? ''),
      );
      if (other === undefined) return [];
      const said = `keepalived passes over the virtual address ${other}, and no machine gets it: each wants a line of its own`;
      return [{ setting, words: said }];
    });

const isAddress = (word: string): boolean => isIP(word.replace(/(\/\d+)?,?$/, '')) !== 0;

/** Names of machines are none either, but a variable may stand for one. */
const isNone = (word: string): boolean =>
  !/^(\$|include$)/.test(word) && isIP(word.replace(/\/.*|,$/g, '')) === 0;
