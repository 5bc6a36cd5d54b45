import { hostname } from 'node:os';
import process from 'node:process';
import { addConnectionOptions, connectionOf, type ConnectionOptions } from '@lolraft/cli';
import { processTerminal, runCommand } from '@lolraft/cli/internal';
import { LockClient, type SessionOptions } from '@lolraft/lock-client';
import type { Command } from 'commander';

/** Options common to all client commands. */
export interface ClientOptions extends ConnectionOptions {
  readonly namespace: string;
  readonly json?: true;
}

export const PROGRAM = 'lock';

export function addClientOptions(command: Command): Command {
  return addConnectionOptions(command, 'LOCK')
    .option('--namespace <name>', 'namespace of the names and sessions', 'default')
    .option('--json', 'print JSON, one object per line');
}

/** The human-readable owner label of a command's session. */
export function owner(): string {
  return `${hostname()} ${process.pid}`;
}

export function clientOf(options: ClientOptions, session: Pick<SessionOptions, 'ttl' | 'grace'> = {}): LockClient {
  return new LockClient({ ...connectionOf(options), namespace: options.namespace, owner: owner(), ...session });
}

/** Runs a client command against the cluster. Its result becomes the exit code. */
export async function withClient(options: ClientOptions, run: (client: LockClient) => Promise<number>): Promise<void> {
  await reportFailure(options.json === true, async () => {
    await using client = clientOf(options);
    return await run(client);
  });
}

export function printNote(line: string): void {
  processTerminal.note(line);
}

/** Runs a command and reports any failure. Its result becomes the exit code. */
export async function reportFailure(json: boolean, run: () => Promise<number>): Promise<void> {
  await runCommand(PROGRAM, json, run);
}
