import { HarnessError } from '../../../core/errors/errors.ts';
import { distinct } from '../../../core/lists.ts';
import { shortList } from '../../../core/text/wording.ts';
import { matchesText } from '../../../core/user-files/file-patterns.ts';
import { type Booted, inGuest } from '../provisioning/booted.ts';

/**
 * Prints records, each with its kind in the first line: the devices, fstab, the rules in effect, and the units of no
 * package. dpkg may list /usr/lib as /lib.
 */
const RECORDS = `printf 'own\\n/etc/fstab\\n'; grep -s '' /etc/fstab || true
for device in /sys/class/block/*; do
  printf '\\0device\\n'; cat $device/uevent /run/udev/data/b$(cat $device/dev) || true
done
for top in /etc /usr/local/lib /usr/lib; do
  for file in $top/udev/rules.d/*.rules; do
    [ $top != /etc -a -e "/etc\${file#$top}" ] || grep -ls '' "$file" || true
  done
  grep -Rls --exclude='*~' '\\.device' $top/systemd/system || true
done | xargs -rd '\\n' realpath | sort -u | while read -r file; do
  kind=package
  grep -qsxF -e "$file" -e "\${file#/usr}" /var/lib/dpkg/info/*.list || rpm -qf "$file" > /dev/null 2>&1 || kind=own
  case $kind$file in own* | *.rules) printf '\\0%s\\n%s\\n' $kind "$file"; cat "$file"; esac
done`;

/** A note on the uses of udev that `refuseUdevUse` cannot detect. */
export const UDEV_NOTE = `the machines have no udev, which a package's unit or a rule's script may need for a disk (docs/reference/ansible-machines.md#udev)`;

/**
 * Refuses a project whose disks need udev. A machine has none, so a boot would keep a service down that a server starts.
 *
 * @throws HarnessError `PROVISION`. With a UsageError, the gate would fail a candidate that may be correct.
 */
export async function refuseUdevUse({
  docker,
  guests,
  plan,
}: Pick<Booted, 'docker' | 'guests' | 'plan'>): Promise<void> {
  const names = plan.hosts.flatMap(({ name, disks }) => (disks === undefined ? [] : name));
  // Ignore errors, because a fault may have cut the power or failed the disk of a machine. A run that does not recover
  // repeats this check at its end.
  const answers = await Promise.allSettled(
    guests
      .filter(({ machine }) => names.includes(machine.name))
      .map(async (guest) =>
        udevUsesOn(
          await inGuest(docker, guest, { purpose: 'read the udev rules', script: RECORDS }),
        ).map((use) => ({ use, machine: guest.machine.name })),
      ),
  );
  const found = answers.flatMap((one) => (one.status === 'fulfilled' ? one.value : []));
  if (found.length === 0) return;
  const listOf = (key: 'use' | 'machine') => shortList(distinct(found.map((one) => one[key])));
  throw new HarnessError(
    'PROVISION',
    `a machine has no udev, but the project needs it on ${listOf('machine')}: ${plan.mask(listOf('use'))}`,
    {
      hint: `Leave that out in the test. docs/reference/ansible-machines.md#udev lists what to use instead.`,
    },
  );
}

/** The settings that work only with udev, among the records of one machine. */
export function udevUsesOn(records: string): readonly string[] {
  const all = (kind: string): readonly string[] =>
    records.split('\0').flatMap((one) => (one.startsWith(kind) ? one.slice(kind.length + 1) : []));
  const devices = all('device').map(
    (text): Device =>
      Object.fromEntries(text.matchAll(/^(?:E:)?(\w+)=(.*)/gm).map((pair) => pair.slice(1))),
  );
  return [
    ...all('own').flatMap((file) => usesIn(file, rulesOfDisks)),
    ...all('package').flatMap((file) => usesIn(file, (lines) => rulesFor(devices, lines))),
  ];
}

const IN_FSTAB = /x-systemd\.(makefs|requires=(\/dev\/[^\s,]+|[^\s,]+\.device\b))/;
/** Hard dependencies of a unit on a device. With only `Wants=` or `After=`, the unit still starts. */
const IN_UNIT = /^(Requires|Requisite|BindsTo|WantedBy|RequiredBy)\s*=.*\.device(?!\S)/;
/** A disk already has root:disk and 0660. */
const IN_RULE =
  /\b(OWNER|GROUP|MODE|SYMLINK|ENV\{SYSTEMD_WANTS\})\s*[+:]?=\s*"(?!(root|disk|0?660)")[^"]+"|\bRUN\b[^"]*"[^"]*\b(chown|chgrp|chmod|setfacl|ln|mount)\b/;
const OF_DISKS =
  /"(block|scsi|disk|partition)["|]|["|/](([shv]|xv|\])d|nvme)|\{ID_(FS|PART|WWN|SERIAL|PATH)/;
const OF_OTHER_DEVICES =
  /SUBSYSTEM\s*==\s*"(?![^"]*block)|KERNEL\s*==\s*"(?!([^"]*\|)?([shv]d|xvd|nvme|[*?[]))/;

/**
 * The lines of a project's own rule file that may apply to disks. They are not matched against our devices, because
 * they may name a real server's hardware, and an earlier line may select the disks with a GOTO.
 */
function rulesOfDisks(lines: readonly string[]): readonly string[] {
  const rules = lines.filter((line) => !OF_OTHER_DEVICES.test(line));
  return rules.some((line) => OF_DISKS.test(line)) ? rules : [];
}

/** `file` is a path, and from its second line on the text. */
function usesIn(file: string, chooseRules: typeof rulesOfDisks): readonly string[] {
  const [path = '', ...lines] = file
    .replaceAll(/^\s*[#;].*/gm, '')
    .replaceAll('\\\n', ' ')
    .split(/\s*\n\s*/);
  const uses = (pattern: RegExp, among: readonly string[]) =>
    among.flatMap((line) => pattern.exec(line)?.[0] ?? []).map((use) => `${use} in ${path}`);
  if (path === '/etc/fstab') return uses(IN_FSTAB, lines);
  return path.endsWith('.rules') ? uses(IN_RULE, chooseRules(lines)) : uses(IN_UNIT, lines);
}

/** The properties of a disk or a partition, as `ENV{...}` names them. */
type Device = Readonly<Record<string, string>>;

const PAIR = /(\w+)(?:\{([^}]*)\})?\s*([=!+:-]?=)\s*"([^"]*)"/g;
/** Links in /dev/disk/by-*, which a machine has even without udev. */
const USUAL_LINK = /\bSYMLINK\s*\+?=\s*"disk\/by-[^"]*"/g;

/**
 * The lines of a file of udev rules that apply to one of these devices at a boot. A package has rules for all kinds of
 * devices, so their presence means nothing. What only hardware or a program could answer counts as empty.
 */
const rulesFor = (devices: readonly Device[], lines: readonly string[]): readonly string[] =>
  distinct(devices.flatMap((device) => applied(device, lines))).map((line) =>
    line.replaceAll(USUAL_LINK, ''),
  );

function applied(device: Device, lines: readonly string[]): readonly string[] {
  const properties: Record<string, string> = { ACTION: 'add', SUBSYSTEM: 'block', ...device };
  const found: string[] = [];
  let label: string | undefined;
  for (const line of lines) {
    const pairs = [...line.matchAll(PAIR)].map(([, key = '', name = '', operator, value = '']) => ({
      key: key === 'ENV' ? name : key.replace(/^KERNELS?$/, 'DEVNAME'),
      isProperty: key === 'ENV',
      operator,
      value,
    }));
    if (pairs.some(({ key, value }) => key === 'LABEL' && value === label)) label = undefined;
    const applies = pairs.every(({ key, operator, value }) =>
      operator === '==' || operator === '!='
        ? value.split('|').some((glob) => matchesText(properties[key] ?? '', glob)) ===
          (operator === '==')
        : key !== 'PROGRAM',
    );
    if (label !== undefined || !applies) continue;
    found.push(line);
    label = pairs.find(({ key }) => key === 'GOTO')?.value;
    for (const { key, isProperty, operator, value } of pairs)
      if (isProperty && operator === '=') properties[key] = /[$%]/.test(value) ? '' : value;
  }
  return found;
}
