import process from 'node:process';
import { DEFAULT_STORAGE, STORAGE_NAMES, type StorageName } from '@lolraft/data-directory/names';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { LocalApp } from './local-app.js';

/** The command-line options of a local cluster. */
export interface LocalOptions {
  /** Folder for data, logs and the settings of the cluster. */
  readonly data: string | undefined;
  /** Default: the size of the folder's existing cluster, or three. */
  readonly nodes: number | undefined;
  readonly basePort: number | undefined;
  /** Whether a new cluster uses the client commands' default ports, if they are free. */
  readonly usualPorts?: boolean;
  /** Whether each node serves its status page. Default: no. */
  readonly statusPage?: boolean;
  /** Default: the storage of the folder's existing cluster, or `DEFAULT_STORAGE`. */
  readonly storage: StorageKind | undefined;
}

export const STORAGE_KINDS = [...STORAGE_NAMES, 'memory'] as const;
export type StorageKind = StorageName | 'memory';

/** Creates an option parser for an integer within a range. */
export function integerParser(name: string, min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`${name} must be an integer from ${min} to ${max}.`);
  };
}

/** The options of `npm start`, for this app. */
export function localCommand({ what, folder }: Pick<LocalApp, 'what' | 'folder'>): Command {
  return new Command('npm start --')
    .description(
      `Runs ${what} on this machine: one process for each node, on loopback. Ctrl-C ends them. ` +
        'The data stays for the next start.',
    )
    .option('--data <folder>', `data, logs and settings of the cluster (default: ${folder})`)
    .option('--nodes <count>', 'how many nodes (default: 3)', integerParser('the number of nodes', 1, 9))
    .option(
      '--base-port <port>',
      'port of the first node (default: on a terminal 7001 if it is free, else any free ports)',
      integerParser('a port', 1, 65_527),
    )
    .addOption(
      new Option('--storage <kind>', `with memory, all data is lost at the end (default: ${DEFAULT_STORAGE})`).choices(
        STORAGE_KINDS,
      ),
    )
    .allowExcessArguments(false)
    .exitOverride((error) => {
      process.exit(error.exitCode === 0 ? 0 : 2);
    });
}
