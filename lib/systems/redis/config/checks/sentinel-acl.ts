import type { Caveat } from '../../../../core/product/caveat.ts';
import {
  type ConfigTexts,
  lastOf,
  type ParsedSetting,
} from '../../../../core/product/parsed-setting.ts';
import { readSentinelFiles, readServerFiles } from '../parse.ts';

/** The commands that a sentinel needs to monitor and promote a server. */
const COMMANDS = ['ping', 'info', 'subscribe', 'publish', 'multi', 'exec', 'slaveof', 'config'];
/**
 * Sentinels find each other through __sentinel__:hello. Since 7.0 a user has no channels by
 * default.
 */
const CHANNELS = /^(allchannels|&.*(\*|__sentinel__:hello).*)$/;

/** Warns if the ACL user of the sentinels lacks permissions that a sentinel needs. */
export function missingSentinelPermissions(texts: ConfigTexts): readonly Caveat[] {
  const servers = readServerFiles(texts).settings;
  return readSentinelFiles(texts)
    .settings.filter(({ name }) => name === 'sentinel auth-user')
    .flatMap((setting) => {
      const user = lastOf(servers, `user ${setting.value.toLowerCase()}`);
      const lacks = user === undefined ? [] : lackedBy(user, servers);
      const words = `sentinel cannot fail over ${setting.section}: its user lacks ${lacks.join(', ')}`;
      return lacks.length === 0 ? [] : [{ setting, words, stops: true } as const];
    });
}

function lackedBy(user: ParsedSetting, servers: readonly ParsedSetting[]): readonly string[] {
  const rules = user.value.toLowerCase().split(' ');
  const hasChannels =
    rules.some((rule) => CHANNELS.test(rule)) ||
    lastOf(servers, 'acl-pubsub-default')?.value === 'allchannels';
  // ACL categories are not expanded here.
  const isListed = !rules.some((rule) => /^(\+@|allcommands$)/.test(rule));
  const allowed = rules.map((rule) => rule.replace(/\|.*/, ''));
  return [
    ...(hasChannels ? [] : ['allchannels']),
    ...(isListed ? COMMANDS.map((one) => `+${one}`).filter((one) => !allowed.includes(one)) : []),
  ];
}
