import type { Caveat } from '../../../../core/product/caveat.ts';
import { type ConfigTexts, lastOf } from '../../../../core/product/parsed-setting.ts';
import { withOneCheckRequest } from '../check-requests.ts';
import { readHaproxy } from '../parse.ts';
import { proxySettings } from '../proxy-settings.ts';

/**
 * APIs whose root path returns 300 Multiple Choices with a list of versions:
 * docs.openstack.org/api-ref.
 */
const LISTS_VERSIONS = /keystone|glance|cinder/i;

/**
 * Warns about checks that expect 200 from such a root path. No run shows this, because runs use
 * their own checks.
 */
export function versionListChecks(texts: ConfigTexts): readonly Caveat[] {
  const reading = readHaproxy(texts);
  const settingsOf = proxySettings(reading);
  return [...reading.begins.keys()].flatMap((section): readonly Caveat[] => {
    const [api] = LISTS_VERSIONS.exec(section) ?? [];
    const settings = withOneCheckRequest(settingsOf(section));
    const [setting, ...more] = settings.filter(({ name }) => name === 'http-check');
    const asksRoot = /^(GET|HEAD) \/( |$)/.test(lastOf(settings, 'option httpchk')?.value ?? '');
    const wants200 = setting?.value === 'expect status 200' && more.length === 0;
    if (api === undefined || !asksRoot || !wants200) return [];
    const words = `haproxy marks every server of ${section} DOWN: it expects status 200, but ${api} returns 300 for /`;
    return [{ setting, words, stops: true }];
  });
}
