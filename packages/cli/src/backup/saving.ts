import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { warnIfNotLocal } from '@lolraft/node/internal';
import type { Connection } from '../client/connection.js';
import { EXIT } from '../client/exit.js';
import { table } from '../client/table.js';
import { processTerminal, type Terminal } from '../client/terminal.js';
import type { RaftClient } from '@lolraft/raft-client';
import { isBeginning, phaseOf, requestStatus, saveGroup } from '@lolraft/raft-client/internal';
import { AbortedError, InvalidArgumentError, type SnapshotPart } from '@lolraft/raft-core';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { SnapshotCollector, SnapshotCollectorOptions, StateReader } from './app-backup.js';
import { catchUp, mayBeStale } from './catch-up.js';
import { inspectFile, saveFile } from './snapshot-file.js';
import { folderOf, STANDARD_OUTPUT } from './stream-target.js';

/** The node that was named, or else one that has all acknowledged writes: the leader, if it can be dialled. */
export async function nodeOf(client: RaftClient, { node }: { readonly node?: string }): Promise<string> {
  return node ?? (await client.upToDateNode());
}

/** The flags of `snapshot save` that choose its node. */
export interface NodeFlags {
  readonly node?: string;
  readonly stale?: true;
}

/** @throws {InvalidArgumentError} */
export function checkNodeFlags({ node, stale }: NodeFlags): void {
  if (stale === true && node === undefined)
    throw new InvalidArgumentError('--stale needs --node: name the node with the highest applied index');
}

/** The node from which one group is saved. */
export interface GroupSource {
  readonly client: RaftClient;
  readonly node: string;
  /** Has the node take a snapshot, and streams the parts. @throws {RaftError} from the iteration. */
  readonly read: SnapshotCollector;
}

/**
 * Chooses the node to save from. Unless `stale` is set, its snapshot has all writes acknowledged before `read`.
 * @throws {RaftError}
 */
export async function groupSource(client: RaftClient, connection: Connection, flags: NodeFlags): Promise<GroupSource> {
  const node = await nodeOf(client, flags);
  async function* caughtUp(options: SnapshotCollectorOptions): AsyncGenerator<SnapshotPart, void, undefined> {
    await awaitState(client, node, options);
    const index = await catchUp(connection, node, options);
    for await (const part of freshSnapshot(client, node, options)) {
      // The node may have restarted meanwhile.
      if (part.index < index) throw mayBeStale(node, `its snapshot has only ${part.index} of ${index} entries`);
      yield part;
    }
  }
  const needsLeader = flags.node !== undefined && flags.stale !== true;
  return { client, node, read: needsLeader ? caughtUp : (options) => freshSnapshot(client, node, options) };
}

/** Shows the download progress on a terminal. */
export function progress(received: number, size: number): void {
  const percent = size === 0 ? 100 : Math.floor((received / size) * 100);
  processTerminal.progress(received === size ? undefined : `${percent} % of ${size} bytes`);
}

/** The default `--timeout` of operations whose duration grows with the size of the store. */
export const WAIT_MS = 600_000;

/** The most milliseconds to wait for a node to get its first state. Without a majority, it never gets one. */
const START_TIME_MS = 30_000;
const POLL_MS = 200;

/** Waits while the node has no state to take a snapshot of. If that lasts, the next request says what is wrong. */
async function awaitState(
  client: RaftClient,
  node: string,
  { timeout = Infinity, signal }: Partial<SnapshotCollectorOptions>,
): Promise<void> {
  const end = performance.now() + Math.min(timeout, START_TIME_MS);
  while (signal?.aborted !== true && performance.now() + POLL_MS < end) {
    if (!isBeginning(phaseOf(await requestStatus(client, node, Math.min(timeout, SURVEY_TIMEOUT_MS))))) return;
    await sleep(POLL_MS);
  }
}

/** Has the node take a snapshot of everything it has applied, and streams the parts. */
export async function* freshSnapshot(
  client: RaftClient,
  node: string,
  input: SnapshotCollectorOptions,
): AsyncGenerator<SnapshotPart, void, undefined> {
  warnOfUnknownOptions('freshSnapshot', input, {
    timeout: true,
    signal: true,
    folder: true,
    onProgress: true,
    onDivergence: true,
  });
  const { timeout, signal, onDivergence } = input;
  await awaitState(client, node, { timeout, signal });
  yield* saveGroup(client, { node, timeout, signal, onDivergence });
}

const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Turns SIGINT and SIGTERM into an abort signal, so that the command can clean up. */
export class Interruption implements Disposable {
  readonly #controller = new AbortController();
  readonly #end = (signal: NodeJS.Signals): void => {
    // `throwIfAborted` throws the reason, which must be an error that the command can report.
    this.#controller.abort(new AbortedError('not_applied', signal));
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

/** One call of `snapshot save` or `snapshot info`. */
interface SnapshotCall {
  readonly terminal: Terminal;
  readonly options: NodeFlags & { readonly json?: true; readonly force?: true };
}

/** Runs `snapshot save`. @param source A node of one group, or the collector of all shards. */
export async function saveSnapshot(
  { program, terminal, options, timeout }: SnapshotCall & { readonly program: string; readonly timeout: number },
  file: string,
  source: GroupSource | SnapshotCollector,
  readState: StateReader,
): Promise<number> {
  warnIfNotLocal(file, 'snapshot save', (text) => terminal.note(`${program}: warning: ${text}`));
  using interruption = new Interruption();
  const collecting: SnapshotCollectorOptions = {
    timeout,
    signal: interruption.signal,
    onProgress: (done, all) => terminal.progress(`${done} of ${all} shards`),
    onDivergence: (text) => terminal.note(`${program}: warning: this backup may have a wrong state: ${text}`),
  };
  const isGroup = 'node' in source;
  const parts = isGroup ? source.read(collecting) : source({ ...collecting, folder: await folderOf(file) });
  // The total size of shards is not known in advance.
  const saving = saveFile(file, parts, readState, options.force === true, isGroup ? progress : () => undefined);
  const saved = await saving
    .catch((error: unknown) => {
      // The client reports an unknown outcome for an aborted call, but a backup applies nothing.
      interruption.signal.throwIfAborted();
      throw error;
    })
    .finally(() => terminal.progress(undefined));
  if (options.stale === true) terminal.note(`${program}: warning: with --stale, the file may lack acknowledged writes`);
  const json = JSON.stringify({ node: isGroup ? source.node : options.node, ...saved });
  const groups = saved.groups === undefined ? '' : `, ${saved.groups} ${saved.groups === 1 ? 'group' : 'groups'}`;
  const line = options.json === true ? json : `${file}: index ${saved.index}, ${saved.size} bytes${groups}`;
  // Keep the summary out of standard output if the snapshot goes there.
  if (file === STANDARD_OUTPUT) terminal.note(line);
  else terminal.print(line);
  return EXIT.ok;
}

/** Runs `snapshot info` on a snapshot of lol. */
export async function showSnapshot(call: SnapshotCall, file: string, readState: StateReader): Promise<number> {
  const { cluster, group, index, term, configuration, counts } = await inspectFile(file, readState);
  const facts = { cluster, group, index, term, ...counts };
  const members = configuration.voters.map(({ id, address }) => ({ id, address }));
  const rows = Object.entries(facts).map(([name, value]) => [name, String(value)]);
  rows.push(['members', members.map(({ id, address }) => `${id} at ${address}`).join(', ')]);
  call.terminal.print(call.options.json === true ? JSON.stringify({ file, ...facts, members }) : table(rows));
  return EXIT.ok;
}
