import { makeFolder, standInFiles, writeFile } from '../../../configuration/text/stand-ins.ts';
import { errorsIn, type SyntaxChecker, wordsIn } from '../../../core/product/syntax-checker.ts';
import { REMOVED_OPTIONS } from './translate.ts';

const ALL = '/tmp/all.cnf';

/**
 * Overrides the user's paths, which do not exist in the image. MariaDB still parses the overridden
 * lines.
 */
const PATH_OVERRIDES =
  '--user=root --basedir=/usr --plugin-dir=/usr/lib/mysql/plugin --datadir=/tmp --tmpdir=/tmp --lc-messages-dir=/usr/share/mysql --character-sets-dir=/usr/share/mysql/charsets --secure-file-priv=/tmp --wsrep-on=OFF';

/** With `--help --verbose` the server parses all options, those of its plugins too, and opens no data. */
export const mariadbChecker: SyntaxChecker = {
  name: 'mariadbd --help --verbose',
  image: 'galera',
  home: '/etc/mysql',
  script: (files) => [
    ...wordsIn(files, /^[ \t]*!includedir[ \t]+(\S+)/gm).map(makeFolder),
    ...standInFiles(wordsIn(files, /^[ \t]*!include[ \t]+(\S+)/gm), ''),
    writeFile(ALL, files.mains.map((path) => `!include ${path}\n`).join('')),
    // An error in an included file, or in an option of a plugin, does not always change the exit code.
    `mariadbd --defaults-file=${ALL} ${PATH_OVERRIDES} --help --verbose 2>/tmp/errors >/dev/null; status=$?; cat /tmp/errors; [ $status = 0 ] && ! grep -qE '^error:|\\[ERROR\\]' /tmp/errors`,
  ],
  errors: (output) =>
    errorsIn(output, /(?:\[ERROR\] (?:mariadbd: )?|^error: |^\W?mariadbd: )(.+)$/gm),
  isLimitOfImage: (error) =>
    /Can't open shared library|Couldn't load plugin|No such file|Errcode: 2\b|Unknown\/unsupported storage engine|utf8mb4_0900/.test(
      error,
    ) ||
    REMOVED_OPTIONS.has(
      /^unknown \w+ '(?:--)?([\w-]+)/.exec(error)?.[1]?.replaceAll('-', '_') ?? '',
    ),
};
