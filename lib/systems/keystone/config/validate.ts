import { standInCertificate } from '../../../configuration/text/stand-in-certificate.ts';
import {
  makeFolder,
  standInFiles,
  standInFolders,
  standInHosts,
  standInUsers,
  writeFile,
} from '../../../configuration/text/stand-ins.ts';
import { errorsIn, type SyntaxChecker, wordsIn } from '../../../core/product/syntax-checker.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';

const place = { image: 'keystone', home: '/etc/keystone' };

/** oslo.config converts a value only when it is used, so each option is read once. */
const CHECK = `
import sys
import keystone.conf
from oslo_config import cfg
from oslo_db import options
conf, errors = keystone.conf.CONF, []
keystone.conf.configure()
conf.register_opts(options.database_opts, 'database')
def read(group):
    for name in group:
        try:
            value = group[name]
        except cfg.Error as error:
            errors.append(error)
        else:
            if isinstance(value, cfg.ConfigOpts.GroupAttr):
                read(value)
try:
    conf([], project='keystone', default_config_files=sys.argv[1:], default_config_dirs=[])
    read(conf)
except cfg.Error as error:
    errors.append(error)
for error in errors:
    print('error:', *str(error).split())
sys.exit(bool(errors))
`;

export const keystoneChecker: SyntaxChecker = {
  ...place,
  name: 'oslo.config of keystone',
  script: ({ mains }) => [`python3 -c ${shellQuote(CHECK)} ${mains.map(shellQuote).join(' ')}`],
  errors: (output) => errorsIn(output, /^error: (.+)$/gm),
};

/** With `--no-server` uWSGI reads its options, binds its sockets, loads the application and exits. */
export const uwsgiChecker: SyntaxChecker = {
  ...place,
  name: 'uwsgi --no-server',
  script: (files) => {
    const values = (names: string): readonly string[] =>
      wordsIn(files, new RegExp(String.raw`^[ \t]*(?:${names})[ \t]*=[ \t]*(\S+)`, 'gm'));
    const sockets = values(String.raw`[\w-]*socket|https?|stats`);
    return [
      // The image would import all of Keystone, which needs its database.
      'unset UWSGI_SHARED_PYIMPORT',
      ...values('wsgi-file').map((path) => writeFile(path, 'def application(*_): pass\n')),
      ...standInFiles(
        sockets.flatMap((one) => one.split(',').slice(1, 3)),
        standInCertificate(),
      ),
      ...standInFolders(files),
      ...values('chdir').map(makeFolder),
      ...standInUsers(values('uid|gid')),
      ...standInHosts(sockets.map((one) => one.replace(/:.*/, ''))),
      `uwsgi --ini ${shellQuote(files.mains[0] ?? '')} --no-server`,
    ];
  },
  errors: (output) => errorsIn(output, /^(?!\[uWSGI\] getting)(.+)$/gm).slice(-1),
  isLimitOfImage: (error, files) =>
    /No such file|Permission denied|not permitted|no app loaded|No module named/.test(error) ||
    // Each plugin adds its own options, and the image has only the Python plugin.
    wordsIn(files, /^[ \t]*plugins?[ \t]*=(.+)/gm).some((list) => list.trim() !== 'python3'),
};
