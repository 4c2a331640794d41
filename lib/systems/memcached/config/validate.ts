import { standInCertificate } from '../../../configuration/text/stand-in-certificate.ts';
import {
  standInFiles,
  standInFolders,
  standInHosts,
  standInUsers,
  writeFile,
} from '../../../configuration/text/stand-ins.ts';
import {
  errorsIn,
  type FilesToCheck,
  type SyntaxChecker,
  wordsIn,
} from '../../../core/product/syntax-checker.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { SYSCONFIG_LINE } from './parse.ts';

/**
 * memcached has no syntax checker, so it is started in isolation. The file is valid once it
 * listens, because it has checked all options by then.
 */
export const memcachedChecker: SyntaxChecker = {
  name: 'memcached',
  image: 'memcached',
  home: '/etc',
  script: (files) => [
    ...standInFolders(files),
    ...standInFiles(
      wordsIn(files, /\bssl_(?:chain_cert|key|ca_cert)=([^\s,]+)/g),
      standInCertificate(),
    ),
    ...standInFiles(wordsIn(files, /(?:-Y|--auth-file)[ \t=]*(\S+)/g), 'user:password\n'),
    ...standInUsers(wordsIn(files, /(?:-u|--user|USER)[ \t=]*(\S+)/g)),
    ...standInHosts(
      wordsIn(files, /(?:-l|--listen)[ \t=]*(\S+)/g).flatMap((list) => list.split(/[,:]/)),
    ),
    writeFile('/tmp/start', start(files)),
    `bash /tmp/start & until ${LISTENS}; do kill -0 $! 2>/dev/null || exit 1; sleep 0.1; done`,
  ],
  errors: (output) => errorsIn(output, /^(.+)$/gm).slice(0, 3),
  isLimitOfImage: (error) =>
    /rlimit|No such file|not built with|Cannot assign requested address|Address family|failed to listen|large pages|hugepages|allocat/i.test(
      error,
    ),
};

const LISTENS = "grep -qsE ' 0A | 00010000 0001 ' /proc/net/tcp /proc/net/tcp6 /proc/net/unix";

/** The start command that Debian's or Red Hat's unit would use. */
function start({ texts, mains }: FilesToCheck): string {
  const lines = mains
    .toSorted((one, other) => Number(one.includes('-')) - Number(other.includes('-')))
    .flatMap((path) => texts.get(path)?.split('\n') ?? []);
  const variables = lines.filter((line) => SYSCONFIG_LINE.test(line));
  if (variables.length > 0) {
    const values = variables.map((line) =>
      line
        .trim()
        .replace(/\s*=\s*(["']?)(.*?)\1$/, (_, __, value: string) => `=${shellQuote(value)}`),
    );
    return [
      'PORT=11211 USER=memcache CACHESIZE=64 MAXCONN=1024',
      ...values,
      'exec memcached -p $PORT -u $USER -m $CACHESIZE -c $MAXCONN $OPTIONS',
    ].join('\n');
  }
  // An overlay file may name no user, and memcached does not run as root.
  const options = writeFile('/tmp/options', ['-u memcache', ...lines, ''].join('\n'));
  return `${options}; exec /usr/share/memcached/scripts/systemd-memcached-wrapper /tmp/options`;
}
