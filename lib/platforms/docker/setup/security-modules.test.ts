import { expect, test } from 'vitest';
import { appArmorCheck, selinuxCheck } from './security-modules.ts';

const HARMLESS = `docker-default\tenforce\tdocker-default
runc\tunconfined\t/usr/sbin/runc
/usr/sbin/sssd\tcomplain\t/usr/sbin/sssd
`;

test.each(['', HARMLESS])(
  'a profile that attaches to no path, or denies nothing, needs no remedy',
  (output) => {
    expect(appArmorCheck({ exitCode: 0, output })).not.toHaveProperty('remedy');
  },
);

test('enforced profiles that attach by path are a warning', () => {
  const output = `${HARMLESS}unix-chkpwd\tenforce\t<unknown>\n/usr/sbin/mysqld\tenforce\t/usr/sbin/mysqld\n`;
  expect(appArmorCheck({ exitCode: 0, output })).toMatchObject({
    status: 'ok',
    found: expect.stringMatching(/: \/usr\/sbin\/mysqld, unix-chkpwd$/),
    remedy: expect.stringContaining('.remove'),
  });
});

test('profiles that cannot be listed are not taken for none', () => {
  expect(appArmorCheck({ exitCode: 32, output: 'mount: permission denied' })).toMatchObject({
    found: expect.stringContaining('permission denied'),
    remedy: expect.stringContaining('aa-status'),
  });
});

test('SELinux is a warning only if Docker uses it', () => {
  expect(selinuxCheck(['name=cgroupns'])).not.toHaveProperty('remedy');
  expect(selinuxCheck(['name=selinux', 'name=cgroupns']).remedy).toContain('selinux-enabled');
});
