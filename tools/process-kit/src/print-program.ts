// print-program.js PROGRAM: prints the commands and options of a commander program instead of running it.
import { createRequire } from 'node:module';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import type * as Commander from 'commander';
import type { CommandInfo } from './describe-program.js';

/** The text that a command adds below its help. Commander gives no other access to it. */
function notesOf(command: Commander.Command): string {
  let text = '';
  command.configureOutput({ writeOut: (part) => void (text += part) }).outputHelp();
  return text.replace(command.helpInformation(), '').trim();
}

function describeCommand(command: Commander.Command): CommandInfo {
  const help = command.createHelp();
  return {
    names: [command.name(), ...command.aliases()],
    usage: command.usage(),
    description: command.description(),
    notes: notesOf(command),
    options: command.options.map((option) => ({
      names: [option.short, option.long].filter((name) => name !== undefined),
      takesValue: option.required,
      mayTakeValue: option.optional,
    })),
    parameters: [
      ...help.visibleArguments(command).map((each) => [`<${each.name()}>`, help.argumentDescription(each)] as const),
      ...command.options
        .filter(({ hidden }) => !hidden)
        .map((each) => [each.flags, help.optionDescription(each)] as const),
    ],
    least: command.registeredArguments.filter(({ required }) => required).length,
    most: command.registeredArguments.some(({ variadic }) => variadic) ? null : command.registeredArguments.length,
    commands: command.commands.map(describeCommand),
  };
}

const [, , program = ''] = process.argv;
// The same copy of commander that the program loads.
const { Command } = createRequire(program)('commander') as typeof Commander;
Command.prototype.parseAsync = function parseAsync() {
  process.stdout.write(JSON.stringify(describeCommand(this)));
  return Promise.resolve(this);
};
await import(pathToFileURL(program).href);
