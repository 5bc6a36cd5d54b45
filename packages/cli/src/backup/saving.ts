import process from 'node:process';
import { processTerminal } from '../client/terminal.js';
import type { RaftClient } from '@lolraft/raft-client';
import type { SnapshotPart } from '@lolraft/raft-core';
import type { SnapshotCollectorOptions } from './app-backup.js';

/** The node that was named, or else one that has all acknowledged writes: the leader, if it can be dialled. */
export async function nodeOf(client: RaftClient, { node }: { readonly node?: string }): Promise<string> {
  return node ?? (await client.upToDateNode());
}

/** Shows the download progress on a terminal. */
export function progress(received: number, size: number): void {
  const percent = size === 0 ? 100 : Math.floor((received / size) * 100);
  processTerminal.progress(received === size ? undefined : `${percent} % of ${size} bytes`);
}

/** The default `--timeout` of operations whose duration grows with the size of the store. */
export const WAIT_MS = 600_000;

/** Has the node take a snapshot of everything it has applied, and streams the parts. */
export async function* freshSnapshot(
  client: RaftClient,
  node: string,
  options: SnapshotCollectorOptions,
): AsyncGenerator<SnapshotPart, void, undefined> {
  await client.takeSnapshot(node, options);
  yield* client.readSnapshot(node, options);
}

const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Turns SIGINT and SIGTERM into an abort signal, so that the command can clean up. */
export class Interruption implements Disposable {
  readonly #controller = new AbortController();
  readonly #end = (signal: NodeJS.Signals): void => {
    this.#controller.abort(signal);
  };

  constructor() {
    for (const signal of TERMINATION_SIGNALS) process.once(signal, this.#end);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  [Symbol.dispose](): void {
    for (const signal of TERMINATION_SIGNALS) process.off(signal, this.#end);
  }
}
