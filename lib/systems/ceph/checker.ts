import { shellQuote } from '../../core/in-shell.ts';
import { errorsIn, type SyntaxChecker } from '../../core/syntax-checker.ts';

/**
 * Ceph rejects only a file that it cannot parse. It ignores unknown names and invalid values;
 * warnings report those.
 */
export const cephChecker: SyntaxChecker = {
  name: 'ceph-conf',
  image: 'ceph',
  home: '/etc/ceph',
  script: ({ mains }) => [`ceph-conf -c ${shellQuote(mains[0] ?? '')} --show-config-value fsid`],
  errors: (output) => errorsIn(output, /^global_init: (.+)$/gm),
};
