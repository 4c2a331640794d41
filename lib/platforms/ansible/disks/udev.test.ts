import { expect, test } from 'vitest';
import { udevUsesOn } from './udev.ts';

const [RULES, UNIT, FSTAB] = [
  '/etc/udev/rules.d/a.rules',
  '/etc/systemd/system/a.service',
  '/etc/fstab',
];

test.for([
  [RULES, 'KERNEL=="sd[b-c]1", OWNER:="ceph"', 'OWNER:="ceph"'],
  [RULES, 'KERNEL=="dm-*|vd*", OWNER="root", GROUP="db"', 'GROUP="db"'],
  [RULES, 'ENV{ID_WWN}=="0x5", \\\n  SYMLINK+="data"', 'SYMLINK+="data"'],
  [RULES, 'SUBSYSTEM!="block", GOTO="end"\nMODE="0666"\nLABEL="end"', 'MODE="0666"'],
  [RULES, 'KERNEL=="nvme0n1", RUN+="/bin/chown db /dev/%k"', 'RUN+="/bin/chown'],
  [UNIT, '[Unit]\nBindsTo=dev-%i.device', 'BindsTo=dev-%i.device'],
  [UNIT, '[Install]\nWantedBy=dev-sdb.device', 'WantedBy=dev-sdb.device'],
  [FSTAB, '/dev/sdb /srv ext4 x-systemd.makefs,nofail', 'x-systemd.makefs'],
  [FSTAB, '/dev/sdb /srv xfs x-systemd.requires=/dev/sdc 0 0', 'x-systemd.requires=/dev/sdc'],
])('%s with %j needs udev', ([path, text, use]) => {
  expect(udevUsesOn(`own\n${path}\n${text}\n`)).toEqual([`${use} in ${path}`]);
});

test.for([
  [RULES, 'KERNEL=="sd*", ATTR{queue/scheduler}="none"\nKERNEL=="kvm", \\\n GROUP="kvm"'],
  [RULES, 'SUBSYSTEM=="block", SYMLINK=="disk/*", RUN+="/sbin/blockdev --setra 64 /dev/%k"'],
  [RULES, 'KERNEL=="sdb", OWNER="root", GROUP="disk", MODE="0660"'],
  [RULES, 'SUBSYSTEM=="tty", ENV{ID_SERIAL}=="1", SYMLINK+="ups"'],
  [RULES, 'ATTRS{idVendor}=="051d", GROUP="nut"'],
  [RULES, '# KERNEL=="sdb", OWNER="ceph"'],
  [UNIT, 'Wants=dev-sdb.device\nAfter=dev-sdb.device\nRequires=my.device.service'],
  [FSTAB, '/dev/sdb /srv xfs x-systemd.requires=a.service,x-systemd.device-timeout=5'],
])('%s with %j does not need udev', ([path, text]) => {
  expect(udevUsesOn(`own\n${path}\n${text}\n`)).toEqual([]);
});

test.for([
  ['ACTION=="add|change", ENV{ID_PART_ENTRY_NAME}=="osd-*", OWNER="ceph"', 1],
  ['KERNEL!="sd[!a]?", GOTO="end"\nSYMLINK+="data"\nLABEL="end"', 1],
  ['KERNEL=="sd*", ENV{OURS}="1", GOTO="on"\nLABEL="on"\nENV{OURS}=="1", OWNER="db"', 1],
  ['KERNEL!="dm-*", GOTO="end"\nSYMLINK+="data"\nLABEL="end"', 0],
  ['SUBSYSTEM=="block", ENV{DM_LV_NAME}=="osd-*", OWNER:="ceph"', 0],
  ['SUBSYSTEM=="block", PROGRAM="is-ours %k", OWNER="db"', 0],
  ['ENV{ID_PART_ENTRY_NAME}=="?*", SYMLINK+="disk/by-partlabel/$env{ID_PART_ENTRY_NAME}"', 0],
] as const)('the rule of a package counts only if it applies to a disk: %j', ([text, count]) => {
  const device = 'device\nDEVNAME=sdb1\nI:1\nE:ID_PART_ENTRY_NAME=osd-1\n';
  expect(udevUsesOn(`${device}\0package\n${RULES}\n${text}\n`)).toHaveLength(count);
});
