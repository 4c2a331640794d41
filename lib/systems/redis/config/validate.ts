import { standInCertificate } from '../../../configuration/text/stand-in-certificate.ts';
import {
  makeFolder,
  standInFiles,
  standInFolders,
  standInHosts,
  standInPrograms,
  writeFile,
} from '../../../configuration/text/stand-ins.ts';
import {
  errorsIn,
  type FilesToCheck,
  type SyntaxChecker,
  wordsIn,
} from '../../../core/product/syntax-checker.ts';

const ALL = '/tmp/all.conf';

/**
 * Overrides that make the log readable and replace the user's addresses, which do not exist here.
 * Redis still parses the overridden lines.
 */
const OVERRIDES = [
  'daemonize no',
  'supervised no',
  'logfile ""',
  'loglevel notice',
  'bind 127.0.0.1',
];

const common = {
  image: 'redis',
  home: '/etc/redis',
  errors: errorsOf,
  isLimitOfImage: (error: string): boolean =>
    /No such file|Can't load module|Module .* failed to load|Module Configuration detected/i.test(
      error,
    ),
};

/** Redis has no check command, so the server is started standalone and stopped when it is ready. */
export const redisChecker: SyntaxChecker = {
  ...common,
  name: 'redis-server',
  script: (files) => [
    ...standIns(files),
    allOf(files, []),
    startedAlone(`redis-server ${ALL}`, 'eady to accept connections'),
  ],
};

export const sentinelChecker: SyntaxChecker = {
  ...common,
  name: 'redis-sentinel',
  script: (files) => {
    // An overlay file may refer to a primary that only the scenario's own file defines.
    const isPart = !files.mains.some((path) => !/\/sentinel-[^/]+$/.test(path));
    const monitored = wordsIn(files, /^[ \t]*sentinel[ \t]+monitor[ \t]+(\S+)/gim);
    const named = wordsIn(files, /^[ \t]*sentinel[ \t]+\S+[ \t]+(\S+)[ \t]+\S/gim);
    const missing = isPart ? named.filter((name) => !monitored.includes(name)) : [];
    return [
      ...standIns(files),
      ...standInPrograms(wordsIn(files, /-script[ \t]+\S+[ \t]+(\S+)/gi)),
      ...standInHosts(wordsIn(files, /\s(?:monitor|known-\w+)[ \t]+\S+[ \t]+(\S+)/gi)),
      allOf(files, [
        ...missing.map((name) => `sentinel monitor ${name} 198.19.0.1 6379 2`),
        // In the scenarios' files the harness replaces this host name with an address.
        ...(wordsIn(files, /\smonitor\s+\S+\s+(redis-\d+)\s/gi).length > 0
          ? ['sentinel resolve-hostnames yes']
          : []),
      ]),
      startedAlone(`redis-sentinel ${ALL}`, 'Sentinel ID is'),
    ];
  },
};

function standIns(files: FilesToCheck): readonly string[] {
  const values = (names: string): readonly string[] =>
    wordsIn(files, new RegExp(String.raw`^[ \t]*(?:${names})[ \t]+("[^"]*"|\S+)`, 'gim'));
  return [
    ...[...values('dir'), ...values('tls-ca-cert-dir')].map(makeFolder),
    ...standInFiles(values(String.raw`tls-[\w-]+-file`), standInCertificate()),
    ...standInFiles(
      values('include|aclfile').filter((path) => !path.includes('*')),
      '',
    ),
    ...standInFolders(files),
  ];
}

function allOf({ mains }: FilesToCheck, first: readonly string[]): string {
  // redis.conf comes before redis-*.conf. `before-start` is a script.
  const paths = mains
    .filter((path) => path.endsWith('.conf'))
    .toSorted((one, other) => Number(isOnTop(one)) - Number(isOnTop(other)));
  const includes = paths.map((path) => `include ${JSON.stringify(path)}`);
  return writeFile(ALL, [...first, ...includes, ...OVERRIDES, ''].join('\n'));
}

const isOnTop = (path: string): boolean => /\/(redis|sentinel)-(?!sentinel\.)[^/]+$/.test(path);

/** The server keeps running until its container exits. */
const startedAlone = (command: string, ready: string): string =>
  `while IFS= read -r line; do [[ $line == *'${ready}'* ]] && exit 0; echo "$line"; done < <(${command} 2>&1); exit 1`;

/** A fatal error spans several lines: the line number, the line itself, and the reason. */
function errorsOf(output: string): readonly string[] {
  const [, fatal] = /\*\*\* FATAL CONFIG FILE ERROR[^\n]*\n(.+)/s.exec(output) ?? [];
  if (fatal !== undefined) return [fatal.trim().replaceAll('\n', ' ')];
  const logged = errorsIn(output, /^\d+:\w .*? # (.+)$/gm);
  const last = logged.filter((line) => !NOTICE.test(line)).slice(-2);
  return last.length === 0 ? [] : [last.join(' ')];
}

const NOTICE =
  /^(oO0OoO0OoO0Oo|Redis version=|Configuration loaded|Server initialized|WARNING|You requested maxclients|Server can't set maximum open|Current maximum open)/;
