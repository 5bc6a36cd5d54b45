import type { Argument, Command, Option } from 'commander';

/** The completions for a position in a command line. `programs` means a program name followed by its arguments. */
export type Values = readonly string[] | 'files' | 'programs' | 'any';

export interface DeclaredOption {
  readonly flags: readonly string[];
  readonly description: string;
  /** Undefined if the option takes no value. */
  readonly values: Values | undefined;
}

export interface DeclaredCommand {
  /** Includes the program name: `kvs snapshot save`. */
  readonly path: string;
  /** The subcommands. */
  readonly commands: readonly { readonly name: string; readonly description: string }[];
  readonly options: readonly DeclaredOption[];
  readonly arguments: readonly { readonly values: Values; readonly isRepeated: boolean }[];
}

const FILES = new Set(['file', 'path', 'dir']);
const PROGRAM = 'command';

/** Derives the completions from a `<placeholder>`, which lists alternatives or names a kind of value. */
function valuesNamed(placeholder: string, choices: readonly string[] | undefined): Values {
  if (choices !== undefined) return choices;
  if (placeholder.includes('|')) return placeholder.split('|');
  return FILES.has(placeholder) ? 'files' : placeholder === PROGRAM ? 'programs' : 'any';
}

function optionOf({ short, long, flags, description, argChoices }: Option): DeclaredOption {
  const [, placeholder] = /[<[]([^\]>]+)[\]>]/.exec(flags) ?? [];
  return {
    flags: [short, long].filter((flag) => flag !== undefined),
    description,
    values: placeholder === undefined ? undefined : valuesNamed(placeholder, argChoices),
  };
}

function argumentOf(argument: Argument): DeclaredCommand['arguments'][number] {
  return { values: valuesNamed(argument.name(), argument.argChoices), isRepeated: argument.variadic };
}

/** A program and all its commands, as `--help` shows them. */
export function declarationsOf(command: Command, parents = ''): DeclaredCommand[] {
  const help = command.createHelp();
  const path = `${parents}${command.name()}`;
  // Commander adds `help`, which says no more than --help.
  const subcommands = help.visibleCommands(command).filter((subcommand) => subcommand.name() !== 'help');
  return [
    {
      path,
      commands: subcommands.map((subcommand) => ({
        name: subcommand.name(),
        description: help.subcommandDescription(subcommand),
      })),
      options: [...help.visibleOptions(command), ...help.visibleGlobalOptions(command)].map(optionOf),
      arguments: command.registeredArguments.map(argumentOf),
    },
    ...subcommands.flatMap((subcommand) => declarationsOf(subcommand, `${path} `)),
  ];
}
