import { posix } from 'node:path';
import { Command, Help } from 'commander';
import { addCommands } from '../command-list.ts';

const PREFACE = `# Commands

This page is generated from the program. \`blackstart <command> --help\` prints the same in a terminal, and
\`blackstart --version\` prints the version. See also the [exit codes](verdicts.md#exit-codes), and the
[formats](formats.md) of \`--json\`.`;

/** Never wraps a line, so the page does not depend on a terminal. */
const help = new Help();

/** The text of docs/reference/commands.md. */
export async function commandsPage(): Promise<string> {
  const program = new Command('blackstart');
  // `completion` loads every command.
  await addCommands(program, ['completion'], () => {});
  const commands = subcommandsOf(program);
  const contents = [...Map.groupBy(commands, (command) => command.helpGroup())].map(
    ([heading, group]) =>
      table(
        heading,
        group.map((one) => [`[\`${one.name()}\`](#${one.name()})`, prose(one.description())]),
      ),
  );
  const sections = commands.flatMap((command) => sectionOf(command, [command.name()]));
  return `${[PREFACE, ...contents, ...sections].filter(Boolean).join('\n\n')}\n`;
}

const subcommandsOf = (command: Command): readonly Command[] =>
  help.visibleCommands(command).filter((one) => one.name() !== 'help');

/** The paragraphs of a command and of its subcommands. Some may be empty. */
function sectionOf(command: Command, path: readonly string[]): readonly string[] {
  const options = Map.groupBy(
    help.visibleOptions(command).filter(({ long }) => long !== '--help'),
    (option) => option.helpGroupHeading ?? 'Options:',
  );
  const subcommands = subcommandsOf(command);
  const examples = textAfterHelp(command);
  return [
    `#${'#'.repeat(path.length)} ${path.join(' ')}`,
    `${prose(command.description().replace(/^./, (first) => first.toUpperCase()))}.`,
    `\`${help.commandUsage(command)}\``,
    table(
      'Arguments:',
      command.registeredArguments.map((one) => [
        `\`${one.name()}\``,
        prose(help.argumentDescription(one)),
      ]),
    ),
    ...[...options].map(([heading, group]) =>
      table(
        heading,
        group.map((one) => [`\`${one.flags}\``, prose(help.optionDescription(one))]),
      ),
    ),
    // A subcommand may have the same examples as its parent.
    command.parent && examples === textAfterHelp(command.parent)
      ? ''
      : `\`\`\`text\n${examples}\n\`\`\``,
    ...subcommands.flatMap((one) => sectionOf(one, [...path, one.name()])),
  ];
}

/** The examples and remarks that end a command's help. */
function textAfterHelp(command: Command): string {
  const written: string[] = [];
  command
    .configureHelp({ formatHelp: () => '' })
    .configureOutput({ writeOut: (text) => written.push(text) })
    .outputHelp();
  return written.join('').trim();
}

function table(heading: string, rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  return [[prose(heading.replace(/:$/, '')), 'description'], ['---', '---'], ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

/** Help text as Markdown: a cited page becomes a link, and `<name>` is no HTML tag. */
const prose = (text: string): string =>
  text
    .replaceAll(/(`.*?`)|[<*]/g, (found, code?: string) => code ?? `\\${found}`)
    .replaceAll(
      /docs\/([\w/-]+\.md)(#[\w-]+)?/g,
      (_, page: string, anchor = '') =>
        `[${page}](${posix.relative('/reference', `/${page}`)}${anchor})`,
    );
