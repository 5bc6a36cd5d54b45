import process from 'node:process';
import { Command } from 'commander';
import { commandProcess } from './command-process.js';
import { exitOnOutputError } from './terminal.js';

export interface ProgramText {
  readonly name: string;
  readonly description: string;
  readonly version: string;
  /** Shown below the list of commands. */
  readonly help: string;
}

/** Creates an app's program, without commands. A usage error exits with code 2. */
export function appProgram({ name, description, version, help }: ProgramText): Command {
  return new Command(name)
    .description(description)
    .version(version)
    .exitOverride((error) => {
      // 0 for --help and --version; whatever commander itself refuses is a usage error.
      commandProcess().exit(error.exitCode === 0 ? 0 : 2);
    })
    .configureOutput({
      writeOut: (text) => void commandProcess().stdout.write(text),
      writeErr: (text) => void commandProcess().stderr.write(text),
    })
    .addHelpText('after', help);
}

/** Runs the command line if it calls one of these commands, and resolves with whether it does. */
export async function runIfCalled(program: Command, commands: readonly Command[]): Promise<boolean> {
  addCommands(program, commands);
  exitOnOutputError();
  if (!isCalled(program, process.argv.slice(2))) return false;
  await program.parseAsync();
  return true;
}

/** Adds commands, which then report errors and show help as their program does. */
export function addCommands(program: Command, commands: readonly Command[]): Command {
  for (const command of commands) {
    program.addCommand(command);
    command.copyInheritedSettings(program);
    for (const subcommand of command.commands) subcommand.copyInheritedSettings(program);
  }
  return program;
}

/**
 * Whether a command line calls one of the commands added so far. Handles `--version` and errors in the program's own
 * options as `parse` does.
 * @param args Without the paths of Node and the program.
 */
export function isCalled(program: Command, args: readonly string[]): boolean {
  const [name] = program.parseOptions([...args]).operands;
  return program.commands.some((command) => command.name() === name);
}
