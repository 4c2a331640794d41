import type { Caveat } from '../../../../core/product/caveat.ts';
import { type ConfigTexts, lastOf } from '../../../../core/product/parsed-setting.ts';
import { readSentinelFiles, readServerFiles } from '../parse.ts';

/** With ACL users, a sentinel logs in with that user's own password. */
const USERS = /^(aclfile|user .*|sentinel auth-user)$/;

/**
 * Warns if the sentinels' password does not match the servers'. They would not detect a failed
 * primary.
 */
export function sentinelPasswordMismatch(texts: ConfigTexts): readonly Caveat[] {
  const servers = readServerFiles(texts).settings;
  const sentinels = readSentinelFiles(texts).settings;
  const password = lastOf(servers, 'requirepass')?.value ?? '';
  if (password === '' || [...servers, ...sentinels].some(({ name }) => USERS.test(name))) return [];
  return sentinels
    .filter(({ name }) => name === 'sentinel monitor')
    .flatMap((monitor) => {
      const authPass = sentinels.findLast(
        ({ name, section }) => name === 'sentinel auth-pass' && section === monitor.section,
      );
      if (authPass?.value === password) return [];
      const words = `sentinel cannot log in to any server of ${monitor.section}: in these files its auth-pass does not match requirepass`;
      return [{ setting: authPass ?? monitor, words, stops: true }];
    });
}
