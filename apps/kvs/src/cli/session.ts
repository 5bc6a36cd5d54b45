import { addConnectionOptions, connectionOf, type ConnectionOptions } from '@lolraft/cli';
import { processTerminal, runCommand, withWaitReports } from '@lolraft/cli/internal';
import { KvsClient } from '@lolraft/kvs-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { type Command, Option } from 'commander';
import type { Encoding } from './io.js';

/** The options of every client command. */
export interface ClientOptions extends ConnectionOptions {
  readonly json?: true;
  readonly hex?: true;
  readonly base64?: true;
}

export function addClientOptions(command: Command): Command {
  return addConnectionOptions(command, 'KVS')
    .option('--hex', 'read and print keys and values as hexadecimal digits')
    .addOption(new Option('--base64', 'read and print keys and values as base64').conflicts('hex'))
    .option('--json', 'print JSON, one object per line');
}

export function encodingOf(options: ClientOptions): Encoding {
  return options.hex === true ? 'hex' : options.base64 === true ? 'base64' : 'utf8';
}

/** Rejects --hex and --base64, for commands whose JSON marks base64 itself. @throws {InvalidArgumentError} */
export function refuseEncoding({ hex, base64 }: ClientOptions, what: string): void {
  if (hex === true || base64 === true)
    throw new InvalidArgumentError(
      `${what} is JSON, in which bytes that are not UTF-8 are base64: leave --hex and --base64 out`,
    );
}

/** Runs a client command and reports long waits. The result of `run` becomes the exit code. */
export async function withClient(options: ClientOptions, run: (client: KvsClient) => Promise<number>): Promise<void> {
  await reportFailure(options.json === true, async () => {
    const connection = connectionOf(options);
    await using client = new KvsClient(connection);
    // Programs parse the error output of --json, so it gets no progress messages.
    if (options.json === true) return await run(client);
    return await withWaitReports(
      client,
      connection.endpoints,
      (line) => processTerminal.note(`kvs: ${line}`),
      () => run(client),
    );
  });
}

/** Runs a command and prints its error, if any. The result of `run` becomes the exit code. */
export async function reportFailure(json: boolean, run: () => Promise<number>): Promise<void> {
  await runCommand('kvs', json, run);
}
