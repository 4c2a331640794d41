import { inShell } from '../../core/in-shell.ts';
import { errorsIn, type SyntaxChecker } from '../../core/syntax-checker.ts';

/** Ceph refuses only a file that it can't parse. It ignores unknown names and invalid values, which caveats report. */
export const cephChecker: SyntaxChecker = {
  name: 'ceph-conf',
  image: 'ceph',
  home: '/etc/ceph',
  script: ({ mains }) => [`ceph-conf -c ${inShell(mains[0] ?? '')} --show-config-value fsid`],
  errors: (output) => errorsIn(output, /^global_init: (.+)$/gm),
};
