// print-declared.js PROGRAM: prints the commands and options of a commander program instead of running it.
import { createRequire } from 'node:module';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import type { Declared } from './declared.js';

/** The part of commander's `Command` that is used here. */
interface Command {
  name(): string;
  readonly aliases: () => string[];
  readonly options: readonly {
    readonly short?: string;
    readonly long?: string;
    readonly required: boolean;
    readonly optional: boolean;
  }[];
  readonly registeredArguments: readonly { readonly required: boolean; readonly variadic: boolean }[];
  readonly commands: readonly Command[];
}

const describeCommand = (command: Command): Declared => ({
  names: [command.name(), ...command.aliases()],
  options: command.options.map(({ short, long, required, optional }) => ({
    names: [short, long].filter((name) => name !== undefined),
    takesValue: required,
    mayTakeValue: optional,
  })),
  least: command.registeredArguments.filter(({ required }) => required).length,
  most: command.registeredArguments.some(({ variadic }) => variadic) ? null : command.registeredArguments.length,
  commands: command.commands.map(describeCommand),
});

const [, , program = ''] = process.argv;
// The same copy of commander that the program loads.
const commander = createRequire(program)('commander') as { readonly Command: { readonly prototype: object } };
Object.assign(commander.Command.prototype, {
  parseAsync(this: Command) {
    process.stdout.write(JSON.stringify(describeCommand(this)));
    return Promise.resolve(this);
  },
});
await import(pathToFileURL(program).href);
