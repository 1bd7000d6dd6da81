/** The manual's tables of commands and options, from the declarations behind `--help`. */
import type { Command } from 'commander';
import { escaped, markdownTable } from './tables.ts';

function listed(program: Command): readonly Command[] {
  return program
    .createHelp()
    .visibleCommands(program)
    .filter((command) => command.name() !== 'help');
}

export function commandList(program: Command): string {
  return markdownTable(
    ['command', 'purpose'],
    listed(program).map((command) => [
      `[\`${command.name()}\`](options.md#${command.name()})`,
      escaped(command.summary() || command.description()),
    ]),
  );
}

export function optionTables(program: Command): string {
  const help = program.createHelp();
  const sections = listed(program).flatMap((command) => [
    `## ${command.name()}`,
    `\`${help.commandUsage(command)}\`: ${escaped(command.description())}`,
    markdownTable(
      ['option', 'meaning'],
      command.options
        .filter(({ hidden }) => !hidden)
        .map((option) => [`\`${option.flags}\``, escaped(help.optionDescription(option))]),
    ),
  ]);
  return sections.join('\n\n');
}
