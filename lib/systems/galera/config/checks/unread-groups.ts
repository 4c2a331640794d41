import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ConfigTexts } from '../../../../core/product/parsed-setting.ts';
import { nearest } from '../../../../core/text/suggest.ts';
import { findOption } from '../options/find.ts';
import { isForServer, readOptionFiles } from '../parse.ts';

/** Options that only the server has: those about the cluster, its data and its logs. */
const SERVER_ONLY = /^(wsrep_|innodb_|binlog_|sync_binlog$|log_bin|gtid_|max_connections$)/;

/** Groups in which server options are valid: those of SST programs and of other server versions. */
const OTHERS =
  /^(mariabackup|xtrabackup|sst|mysqld_(safe|multi)|embedded|(mysqld|mariadbd?)[-\d.]+)$/i;

/**
 * Warns about server options in a group that the server does not read, such as the client's
 * `[mysql]`.
 */
export function unreadGroups(texts: ConfigTexts): readonly Caveat[] {
  const unread = readOptionFiles(texts).settings.filter(
    ({ section, written }) =>
      !isForServer(section) && !OTHERS.test(section) && SERVER_ONLY.test(findOption(written).name),
  );
  const groups = Map.groupBy(unread, ({ file, section }) => `${file} ${section}`);
  return [...groups.values()].flatMap(([setting, ...more]) => {
    if (setting === undefined) return [];
    const { section, written } = setting;
    const others = more.length === 0 ? '' : ` (and ${more.length} more there)`;
    const expected =
      nearest(section.toLowerCase(), ['mysqld', 'mariadb', 'galera', 'server']) ?? 'mysqld';
    return [
      {
        setting,
        words: `the server does not read ${written} in [${section}]${others}: expected in [${expected}]`,
      },
    ];
  });
}
