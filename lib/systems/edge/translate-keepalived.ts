import type { ChangedLine, ForAll } from '../../core/file-kind.ts';
import type { FoundSetting, Texts } from '../../core/found-setting.ts';
import { programsBeside } from './absent-programs.ts';
import { asKeepalivedReads } from './as-keepalived-reads.ts';
import { renameInstances } from './instance-names.ts';
import { CLOSE_PRIORITY } from './names.ts';
import { leaveOutPassedOver } from './passed-over.ts';
import { includesOfKeepalived, readKeepalived } from './read-keepalived.ts';
import { routerIdsIn } from './router-ids.ts';
import { renameScripts } from './script-names.ts';
import { speakToPeers } from './strict-vrrp.ts';
import { hasWeightedProcess, scriptsForProcesses } from './track-process.ts';
import { missingIn, sharedChecksIn, strangersIn } from './translate-checks.ts';
import { changesIn, instancesIn, nameOf, notifyOf, wordsOf } from './translate-instance.ts';

const FILE = 'keepalived.conf';
const INCLUDE = 'include /run/keepalived/machine.conf';

/**
 * keepalived.conf of one machine, as all can have it: what differs from machine to machine (address, peers, priority, who
 * begins) becomes what the harness defines for each, and the n-th instance holds what the scenario's own n-th does. A file
 * that includes those definitions was written with them in mind, and stays as it is.
 */
export const translateKeepalived = (text: string, own: Texts, other = ''): ForAll =>
  asKeepalivedReads(text, (plain) => translatePlain(plain, own, other));

function translatePlain(text: string, own: Texts, other: string): ForAll {
  const { settings, notUnderstood } = readKeepalived(new Map([[FILE, text]]));
  const instances = instancesIn(settings);
  const meant = readKeepalived(own).settings;
  const theirs = instancesIn(meant);
  const others = readKeepalived(new Map([[FILE, other]])).settings;
  // Where only one of two configurations has a weight, the weight alone should differ.
  const isClose = isWeighted(settings) || isWeighted(others);
  if (/^\s*include\s+\/run\/keepalived\/machine\.conf/m.test(text)) {
    return preparedFile(text, settings, { names: theirs.flatMap(nameOf), isClose, others });
  }
  const priority = `priority ${isClose ? CLOSE_PRIORITY : '$PRIORITY'}`;
  // The last one stands for all of the scenario's that are left.
  const heldBy = (index: number) =>
    theirs.slice(index, index === instances.length - 1 ? undefined : index + 1);
  const changed = instances.flatMap((instance, index) =>
    changesIn(instance, heldBy(index), priority),
  );
  const programs = programsBeside(meant);
  const users = [
    ...usersIn(settings),
    ...groupsIn(settings),
    ...namesIn(settings),
    ...strangersIn(settings, programs),
    ...sharedChecksIn(settings, others, meant),
    ...routerIdsIn(instances, theirs),
  ];
  const lines = withoutMails(text).split('\n');
  const named = renameInstances(lines, settings, theirs.flatMap(nameOf));
  const passedOver = leaveOutPassedOver(settings, lines);
  const scripts = renameScripts(lines, settings, others);
  const notGiven = includesOfKeepalived(text).map(({ from, path }) => ({
    ...{ line: text.slice(0, from).split('\n').length, key: 'include', value: path },
  }));
  for (const { line } of notGiven) lines[line - 1] = '';
  for (const one of [...changed, ...users]) {
    lines[one.line - 1] = rewritten(lines[one.line - 1] ?? '', one);
  }
  for (const [index, instance] of instances.entries()) {
    const first = instance.find(({ section }) => !section.includes(' / '));
    if (first === undefined || instance.some(({ name }) => name === 'notify')) continue;
    lines[first.line - 1] += `\n    ${notifyOf(heldBy(index))}`;
  }
  const watched = scriptsForProcesses(settings, lines, programs);
  const spoken = speakToPeers(settings, lines);
  const [head = ''] = lines;
  if (/^\s*([!#].*)?$/.test(head)) lines[0] = INCLUDE;
  else lines.unshift(INCLUDE);
  return {
    // Where a block does not end no machine is told anything, and the operator is told the line: it is to be his.
    text: (notUnderstood.length > 0 ? inPlace(lines, text) : lines).join('\n'),
    changed: [
      ...[...notGiven, ...named, ...scripts, ...passedOver, ...watched],
      ...[...users, ...changed, ...spoken],
    ],
    missing: missingIn(settings).filter(({ line }) => users.every((one) => one.line !== line)),
  };
}

const NOT_TOLD = '$NOT_TOLD=';

/** Lines that are put into a file for the harness. */
export const HARNESS_LINES =
  /^\s*(\$NOT_TOLD= \\|include \/run\/keepalived\/machine\.conf( \\)?|notify "\/usr\/local\/bin\/edge-state[^"]*")$/gm;

/**
 * As many lines as the text has, without those that were put in between. What a run can't do without is in a definition
 * that nobody uses: behind a block that does not end, all else would be in that block.
 */
const inPlace = (lines: readonly string[], text: string): readonly string[] => [
  ...lines.slice(lines.length - text.split('\n').length).map((line) => line.split('\n')[0] ?? ''),
  `${NOT_TOLD} \\`,
  `  ${INCLUDE} \\`,
  `  ${notifyOf([])}`,
];

/** Who gets mails; a block without anybody is a mistake to keepalived. */
const withoutMails = (text: string): string =>
  text.replace(/^([ \t]*)notification_email\s*\{[^}]*\}/gm, (block) =>
    block.replaceAll(/[^\n]/g, ''),
  );

interface Prepared {
  /** Of the scenario's own instances. */
  readonly names: readonly string[];
  readonly isClose: boolean;
  /** Of the configuration that it is compared with. */
  readonly others: readonly FoundSetting[];
}

/**
 * A file that was written with a run in mind says by itself what each machine has of its own. Only what a run can't have,
 * or what is a matter of names, becomes something else.
 */
function preparedFile(
  text: string,
  settings: readonly FoundSetting[],
  { names, isClose, others }: Prepared,
): ForAll {
  const lines = text.split('\n');
  const passedOver = leaveOutPassedOver(settings, lines);
  const scripts = renameScripts(lines, settings, others);
  const spoken = speakToPeers(settings, lines);
  const named = renameInstances(lines, settings, names);
  // Who leaves it to the harness whether machines preempt knows how far apart their priorities are.
  const isNear = isClose && !/\$\{?PREEMPT\b/.test(text);
  const priority = /^(\s*priority\s+)\$\{?PRIORITY\}?/gm;
  const made = isNear
    ? lines.join('\n').replaceAll(priority, (_, before: string) => `${before}${CLOSE_PRIORITY}`)
    : lines.join('\n');
  return { text: made, changed: [...named, ...scripts, ...passedOver, ...spoken], missing: [] };
}

/** Whether a check changes a priority, by so little that what the other machines have decides. */
const isWeighted = (settings: readonly FoundSetting[]): boolean =>
  hasWeightedProcess(settings) ||
  settings.some(({ name, value }) => /\bweight -?[1-9]/.test(`${name} ${value}`));

/** What a group of instances runs lies on the machines that it was written for. */
const groupsIn = (settings: readonly FoundSetting[]): readonly ChangedLine[] =>
  settings
    .filter(({ section, name }) => /^vrrp_sync_group \S+$/.test(section) && /^notify/.test(name))
    .map((setting) => ({ line: setting.line, key: setting.name, value: wordsOf(setting) }));

/** What a machine calls itself, in mails and traps, and who takes its mails. */
const namesIn = (settings: readonly FoundSetting[]): readonly ChangedLine[] =>
  settings
    .filter(({ name }) =>
      /^(router_id|notification_email_from|smtp_(helo_name|server|connect_timeout))$/.test(name),
    )
    .map((setting) => ({ line: setting.line, key: setting.name, value: wordsOf(setting) }));

/** Scripts run as somebody whom every machine has. */
const usersIn = (settings: readonly FoundSetting[]): readonly ChangedLine[] =>
  settings
    .filter(({ name, value }) => /^(script_user|user)$/.test(name) && !value.startsWith('root'))
    .map((setting) => ({
      ...{ line: setting.line, key: setting.name, value: wordsOf(setting) },
      becomes: `${setting.name} root`,
    }));

/** Words may be in quotes, and any blanks apart. */
function rewritten(line: string, { value, becomes = '' }: ChangedLine): string {
  const words = value.split(' ').map((word) => word.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return line.replace(new RegExp(`["']?${words.join(`["']?\\s+["']?`)}["']?`), () => becomes);
}
