import { errorsIn, type SyntaxChecker } from '../../../core/product/syntax-checker.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';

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
