import type { SiteDecisions } from '../../core/file-kind.ts';

/** Who gets in depends on users, directories and clients, which are not in these files. */
export const rabbitmqDecisions: SiteDecisions = (settings) => {
  const saidOf = (names: RegExp): string =>
    settings.flatMap(({ name, value }) => (names.test(name) ? [value] : [])).join(' ');
  const lacks = (names: RegExp, word: RegExp) => saidOf(names) !== '' && !word.test(saidOf(names));
  const listensByTls = /\d/.test(saidOf(/^(listeners\.ssl|ssl_listeners)/));
  const hasCertificate = settings.some(
    ({ name, value }) =>
      name.startsWith('ssl_options') && /\bcert(file)?\b/.test(`${name} ${value}`),
  );
  return {
    'no login by password': lacks(/^auth_mechanisms/, /PLAIN/),
    'its own users are not looked up': lacks(/^auth_backends/, /internal|cache/),
    'a user besides guest may not come from other machines': /true/.test(
      saidOf(/^loopback_users\.(?!guest$)/),
    ),
    'a TLS listener without a certificate': listensByTls && !hasCertificate,
  };
};
