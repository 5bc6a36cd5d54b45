import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

/** A command as its program declares it. */
export interface CommandInfo {
  readonly names: readonly string[];
  /** What follows the name on a command line. */
  readonly usage: string;
  readonly description: string;
  /** The text below the help. */
  readonly notes: string;
  readonly options: readonly {
    readonly names: readonly string[];
    readonly takesValue: boolean;
    readonly mayTakeValue: boolean;
  }[];
  /** The arguments and options that the help shows. */
  readonly parameters: readonly (readonly [syntax: string, description: string])[];
  /** The minimum and maximum number of positional arguments. null: unlimited. */
  readonly least: number;
  readonly most: number | null;
  readonly commands: readonly CommandInfo[];
}

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

/** Reads the commands of a built app, such as `kvs`, from the program itself. */
export function describeProgram(app: string): CommandInfo {
  const args = [pathOf('./print-program.js'), pathOf(`../../../../apps/${app}/dist/src/main.js`)];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as CommandInfo;
}
