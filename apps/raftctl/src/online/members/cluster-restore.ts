import { setTimeout as sleep } from 'node:timers/promises';
import {
  type CallOptions,
  type ClientConnection,
  DeadlineExceededError,
  IdentityMismatchError,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import { isLoading, statusesOf } from '@lolraft/raft-client/internal';
import { checkAdmits, requestRestore, type RestoreResult, type WaitingNode } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { ClusterInit, INIT_TIMEOUT, type InitResult, isInterrupted, RETRY_MS } from './cluster-init.js';

/** A node does not respond while it stores the backup. That may take this many times as long as it took to send. */
const IMPORT_FACTOR = 10;

export interface BackupStream {
  /** Called at most once. */
  readonly read: (node: WaitingNode) => AsyncIterable<Uint8Array>;
  readonly size?: number | undefined;
}

/** One run of `raftctl init --from`. Unlike a plain one, it succeeds only if it has created a cluster that serves. */
export class ClusterRestore {
  readonly #call: OnlineCall;
  readonly #backup: BackupStream;
  readonly #init: ClusterInit;
  /** Fires only at a timeout that the user has set. */
  readonly #signal: AbortSignal;
  #startedAt: number | undefined;
  #isSent = false;

  constructor(call: OnlineCall, backup: BackupStream) {
    const { namedTimeout } = call;
    this.#call = call;
    this.#backup = backup;
    this.#init = new ClusterInit(call);
    this.#signal = namedTimeout === undefined ? new AbortController().signal : AbortSignal.timeout(namedTimeout);
  }

  /** @throws {RaftError} with the outcome `unknown` if it is not known whether the cluster serves the backup. */
  async run(): Promise<InitResult> {
    let created: { readonly address: string; readonly node: WaitingNode; readonly result: RestoreResult } | undefined;
    try {
      await this.#init.createWith({
        canRetry: () => this.#startedAt === undefined,
        send: async (address, node, connection, options) => {
          created = { address, node, result: await this.#send(node, connection, options) };
        },
      });
      const holders = this.#init.holders.join(', ') || 'a host with shards';
      if (created === undefined)
        throw new IdentityMismatchError(
          `a cluster exists already, so nothing was restored. Its data is on ${holders}: see "raftctl status". ` +
            'To replace it with the backup, start every member with an empty data directory and the manual bootstrap',
        );
      const { address, node, result } = created;
      for (const text of result.warnings) this.#call.terminal.note(`raftctl: warning: ${text}`);
      this.#note('the members load the backup');
      const leader = await this.#awaitServing(address, result);
      return { clusterId: result.clusterId, created: true, restored: true, leader, members: node.members };
    } finally {
      this.#call.terminal.progress(undefined);
    }
  }

  #note(text: string): void {
    this.#call.terminal.progress(undefined);
    if (!this.#call.json) this.#call.terminal.note(`raftctl: ${text}`);
  }

  async #send(node: WaitingNode, connection: ClientConnection, options: CallOptions): Promise<RestoreResult> {
    checkAdmits(node, true);
    try {
      return await requestRestore(connection, { ...options, signal: this.#signal }, this.#read(node));
    } catch (error) {
      if (this.#startedAt === undefined || !isInterrupted(error)) throw error;
      const cause = this.#signal.aborted ? '--timeout has passed' : error.message;
      const state = this.#isSent ? 'it may have created the cluster' : 'nothing was restored';
      throw new UnavailableError(
        `the restore at ${node.id} was interrupted (${cause}), and ${state}. Run this command again`,
        this.#isSent ? 'unknown' : 'not_applied',
        error,
      );
    }
  }

  async *#read(node: WaitingNode): AsyncGenerator<Uint8Array, void, undefined> {
    const { id } = node;
    const { read, size } = this.#backup;
    this.#startedAt = performance.now();
    this.#note(`sending the backup to ${id}`);
    let sent = 0;
    for await (const chunk of read(node)) {
      yield chunk;
      sent += chunk.length;
      this.#call.terminal.progress(`${sent}${size === undefined ? '' : ` of ${size}`} bytes`);
    }
    this.#isSent = true;
    this.#note(`${id} verifies ${sent} bytes`);
  }

  /**
   * Also waits for the app's migrations, but a slow one is no failure.
   * @returns The leader, once it has applied an entry after the backup. A majority has the backup then.
   */
  async #awaitServing(address: string, { clusterId, index }: RestoreResult): Promise<string> {
    let activeAt = performance.now();
    const timeout = this.#call.namedTimeout ?? INIT_TIMEOUT + IMPORT_FACTOR * (activeAt - (this.#startedAt ?? 0));
    const unfinished = `cluster ${clusterId} does not serve the backup`;
    let migratingLeader: string | undefined;
    while (!this.#signal.aborted && performance.now() - activeAt < timeout) {
      await sleep(RETRY_MS);
      const statuses = statusesOf(await this.#init.survey()).filter((status) => status.clusterId === clusterId);
      const failed = statuses.find(({ failure }) => failure !== undefined);
      if (failed !== undefined) throw new UnavailableError(`${unfinished}: ${failed.id}: ${failed.failure}`, 'unknown');
      // Behind a proxy or a forwarded port, only followers may respond.
      const {
        leader,
        appliedIndex = 0,
        problems = [],
      } = statuses.find(({ role }) => role === 'leader') ?? statuses[0] ?? {};
      if (leader !== undefined && appliedIndex > index) {
        if (problems.some(({ kind, severity }) => kind === 'migration' && severity === 'error'))
          // Not retryable: a second `init` would find that the cluster exists.
          throw new RaftError(
            'UNAVAILABLE',
            `cluster ${clusterId} has the data, but a migration has failed: read the log of ${leader}. ` +
              'Keep the directories, and deploy a build without that migration, or with a corrected one',
          );
        if (!problems.some(({ kind }) => kind === 'migrating')) return leader;
        migratingLeader = leader;
      }
      if (statuses.some(isLoading)) activeAt = performance.now();
      const node = statuses.length === 0 ? await this.#init.waitingAt(address) : undefined;
      if (node !== undefined && node.running === undefined)
        throw new UnavailableError(
          `${node.id} was restarted before it had stored the backup: read its log, and run this command again`,
          'not_applied',
        );
    }
    if (migratingLeader !== undefined) {
      this.#call.terminal.note('raftctl: warning: the migrations have not ended yet: see "raftctl status"');
      return migratingLeader;
    }
    throw new DeadlineExceededError(
      'unknown',
      `${unfinished} yet: read the log of ${address}, and start all members. If "raftctl status" then says that ` +
        'they wait, run this command again',
    );
  }
}
