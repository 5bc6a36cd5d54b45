import type { DeclaredCommand, Values } from './declarations.js';

/** Quotes a string for a POSIX shell. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** A position in a command line, with its completions. */
export interface Position {
  /** Alternative `case` patterns: the command path, followed by an option or an argument number. */
  readonly patterns: readonly string[];
  readonly values: Values;
}

/** The positions of a command. The first match wins. */
export function positionsOf({ path, options, arguments: args }: DeclaredCommand): Position[] {
  const ofOptions = options.flatMap(({ flags, values }) =>
    values === undefined || values === 'any'
      ? []
      : [{ patterns: flags.map((flag) => quoted(`${path} ${flag}`)), values }],
  );
  const ofArguments = args.flatMap(({ values, isRepeated }, i): Position[] => [
    { patterns: [quoted(`${path} #${i}`)], values },
    // A program name is followed by its arguments.
    ...(isRepeated
      ? [{ patterns: [`${quoted(`${path} #`)}*`], values: values === 'programs' ? ('files' as const) : values }]
      : []),
  ]);
  return [...ofOptions, ...ofArguments];
}

/**
 * Generates two lookup functions for bash and zsh from `case` branches. `_declared` sets the subcommands and options
 * of a command path. `_values` sets the completions for a position.
 */
export function lookups(name: string, commands: readonly string[], positions: readonly string[]): string {
  return `# $1: the commands so far.
${name}_declared() {
  case "$1" in
${commands.join('\n')}
  esac
}

# $1: the commands so far, and an option or the number of an argument.
${name}_values() {
  case "$1" in
${positions.join('\n')}
  esac
}`;
}

/** Options of a command that take a value. */
export function valuedFlags({ options }: DeclaredCommand): string[] {
  return options.filter(({ values }) => values !== undefined).flatMap(({ flags }) => flags);
}
