import { createHash } from 'node:crypto';
import {
  type CallOptions,
  type ClientConnection,
  DeadlineExceededError,
  IdentityMismatchError,
  type NodeStatus,
  RaftError,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { hasReason, waitFor } from '@lolraft/raft-core/client/internal';
import { diagnose, phaseOf, statusesOf } from '@lolraft/raft-client/internal';
import {
  beganWithSent,
  checkAdmits,
  requestRestore,
  type RestoreResult,
  type WaitingNode,
} from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { ClusterInit, INIT_TIMEOUT, type InitResult, isInterrupted } from './cluster-init.js';
import { awaitServing, type Round } from './serving-wait.js';
import { awaitGroups } from './group-restore.js';
import { progressOn } from './progress.js';
import { START_TIME } from './starting-members.js';

/** A node does not respond while it stores the backup. That may take this many times as long as it took to send. */
const IMPORT_FACTOR = 10;
/** Milliseconds between two requests for the step of a restore. */
const STEP_INTERVAL = 1_000;
/** The name of the check that a host of shards fails while a backup is restored shard by shard. */
const RESTORE_CHECK = 'restore';

export interface BackupStream {
  /** Reads the backup. It is called at most once. */
  readonly read: (node?: WaitingNode) => AsyncIterable<Uint8Array>;
  readonly size?: number | undefined;
  /** What the run that created this cluster would have sent, if the cluster has changed the source since. */
  readonly earlier?: ((clusterId: string) => Promise<AsyncIterable<Uint8Array> | undefined>) | undefined;
}

interface RestoreRound extends Round {
  /** The leader, once it has applied an entry after the backup. A majority has the backup then. */
  readonly leader: string | undefined;
}

interface Created {
  readonly address: string;
  readonly members: readonly string[];
  readonly result: RestoreResult;
}

/**
 * One run of `raftctl init --from`. Unlike a plain one, it succeeds only if a cluster serves that began with this
 * backup. An earlier run may have created it.
 */
export class ClusterRestore {
  readonly #call: OnlineCall;
  readonly #backup: BackupStream;
  #init: ClusterInit;
  /** Fires only at a timeout that the user has set. */
  readonly #signal: AbortSignal;
  /** The time of that timeout, as a value of `performance.now()`. */
  readonly #deadline: number;
  #startedAt: number | undefined;
  /** Since when the leader reports without a break that its build does not fit the state. */
  #unfitSince: number | undefined;
  #isSent = false;

  constructor(call: OnlineCall, backup: BackupStream) {
    const { namedTimeout } = call;
    this.#call = call;
    this.#backup = backup;
    this.#deadline = performance.now() + (namedTimeout ?? Infinity);
    this.#init = new ClusterInit(call);
    this.#signal = namedTimeout === undefined ? new AbortController().signal : AbortSignal.timeout(namedTimeout);
  }

  /** @throws {RaftError} with the outcome `unknown` if it is not known whether the cluster serves the backup. */
  async run(): Promise<InitResult> {
    try {
      const created = await this.#create();
      const { address, members, result } = created ?? (await this.#findEarlier());
      for (const text of result.warnings) this.#call.terminal.note(`raftctl: warning: ${text}`);
      this.#note(created ? 'the members load the backup' : 'an earlier run has begun this restore');
      const leader = await this.#awaitServing(address, result);
      const groups = await awaitGroups(this.#call, address, this.#deadline);
      const cluster = { clusterId: result.clusterId, created: true, restored: true, leader, members, groups };
      return created ? cluster : { ...cluster, created: false, repeated: true };
    } finally {
      this.#call.terminal.progress(undefined);
    }
  }

  /**
   * Creates the cluster from the backup. Returns undefined if a cluster exists. Without `--timeout`, it waits as long
   * as a node stores an earlier run's backup.
   */
  async #create(): Promise<Created | undefined> {
    for (; ; this.#init = new ClusterInit(this.#call)) {
      let created: Created | undefined;
      try {
        await this.#init.createWith({
          canRetry: () => this.#startedAt === undefined,
          send: async (address, node, connection, options) => {
            created = { address, members: node.members, result: await this.#send(address, node, connection, options) };
          },
        });
        return created;
      } catch (error) {
        const hasTimedOut = error instanceof UnavailableError && this.#startedAt === undefined;
        if (!hasTimedOut || this.#call.namedTimeout !== undefined) throw error;
        const responses = await this.#init.survey();
        if (!responses.some((each) => 'error' in each && stepIn(each.error) !== undefined)) throw error;
      }
    }
  }

  /** The cluster that exists. @throws {IdentityMismatchError} unless it began with this backup. */
  async #findEarlier(): Promise<Created> {
    const holders = (await this.#init.survey()).flatMap((each) =>
      'error' in each || each.status.membership.members.every(({ store }) => store === undefined) ? [] : each,
    );
    const [holder] = holders;
    if (holder === undefined || !(await this.#isOwn(holders.map(({ status }) => status.clusterId))))
      throw new IdentityMismatchError(
        'a cluster exists already, so nothing was restored. Its data is on ' +
          `${this.#init.holders.join(', ') || 'a host with shards'}: see "raftctl status". ` +
          'To replace it with the backup, start every member with an empty data directory (on loopback, ' +
          'also with the manual bootstrap)',
      );
    const { clusterId, membership, snapshotIndex } = holder.status;
    // The first entry of a cluster is a configuration, so the backup lies before any that is in the log.
    const index = membership.index > 0 ? membership.index - 1 : snapshotIndex;
    const members = membership.members.map(({ id }) => id);
    return { address: holder.endpoint, members, result: { clusterId, index, warnings: [] } };
  }

  /** Whether the cluster began with this backup. It reads the backup, unless the nodes have different clusters. */
  async #isOwn([clusterId = '', ...others]: readonly string[]): Promise<boolean> {
    if (others.some((other) => other !== clusterId)) return false;
    const hash = createHash('sha256');
    const { read, earlier } = this.#backup;
    for await (const chunk of (await earlier?.(clusterId)) ?? read()) hash.update(chunk);
    return beganWithSent(clusterId, hash.digest('hex'));
  }

  #note(text: string): void {
    this.#call.terminal.progress(undefined);
    if (!this.#call.json) this.#call.terminal.note(`raftctl: ${text}`);
  }

  /** Shows what the node does with the backup once it has all of it, until `signal` fires. Never rejects. */
  async #showSteps(address: string, signal: AbortSignal): Promise<void> {
    const show = progressOn(this.#call.terminal);
    while (!signal.aborted) {
      const request = this.#isSent ? this.#call.client.status(address, { signal }) : undefined;
      // The restore reports its own errors.
      const step = await request?.then(() => undefined, stepIn);
      if (step !== undefined) show(step);
      await waitFor(systemClock(), STEP_INTERVAL, signal);
    }
  }

  async #send(
    address: string,
    node: WaitingNode,
    connection: ClientConnection,
    options: CallOptions,
  ): Promise<RestoreResult> {
    checkAdmits(node, true);
    const sent = new AbortController();
    const showing = this.#showSteps(address, sent.signal);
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
    } finally {
      sent.abort();
      await showing;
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
   * Waits until the cluster serves the backup. It also waits for the last shard and the app's migrations, but slow ones
   * are no failure.
   * @returns The leader.
   */
  async #awaitServing(address: string, result: RestoreResult): Promise<string> {
    const { namedTimeout, terminal } = this.#call;
    const idleTimeout = namedTimeout ?? INIT_TIMEOUT + IMPORT_FACTOR * (performance.now() - (this.#startedAt ?? 0));
    let lastLeader: string | undefined;
    let lastProgress: string | undefined;
    const { isDone } = await awaitServing(terminal, { idleTimeout, deadline: this.#deadline }, async () => {
      const round = await this.#survey(address, result);
      if (round.leader !== undefined) [lastLeader, lastProgress] = [round.leader, round.progress];
      return round;
    });
    if (lastLeader === undefined)
      throw new DeadlineExceededError(
        'unknown',
        `${unserved(result)} yet: read the log of ${address}, and start all members. If "raftctl status" then says ` +
          'that they wait, run this command again',
      );
    if (isDone) return lastLeader;
    if (this.#unfitSince !== undefined) throw failedMigration(result, lastLeader);
    const pending = lastProgress === undefined ? 'the migrations have' : 'the restore of the shards has';
    terminal.note(`raftctl: warning: ${pending} not ended yet: see "raftctl status"`);
    return lastLeader;
  }

  /** @throws {RaftError} if the cluster will not serve the backup by itself. */
  async #survey(address: string, result: RestoreResult): Promise<RestoreRound> {
    const responses = (await this.#init.survey()).filter(
      (each) => 'error' in each || each.status.clusterId === result.clusterId,
    );
    // A service with shards may take its first group off some hosts during the restore.
    const statuses = ofMembers(statusesOf(responses));
    const failed = statuses.find((status) => phaseOf({ status }) === 'stopped');
    if (failed !== undefined)
      throw new UnavailableError(`${unserved(result)}: ${failed.id}: ${failed.failure}`, 'unknown');
    // Behind a proxy or a forwarded port, only followers may respond.
    const status = statuses.find(({ role }) => role === 'leader') ?? statuses[0];
    if (status === undefined) await this.#checkNotRestarted(address);
    const phase = phaseOf({ status }, result.index + 1);
    const leader = ['migrating', 'unfit', 'serving'].includes(phase) ? status?.leader : undefined;
    this.#unfitSince = phase === 'unfit' ? (this.#unfitSince ?? performance.now()) : undefined;
    if (leader !== undefined && this.#unfitSince !== undefined) {
      // A released build that logs calls, and so names no migration, is also unfit while it converts a log of changes.
      const isCertain = status?.lastMigration !== undefined || performance.now() - this.#unfitSince >= START_TIME;
      if (isCertain) throw failedMigration(result, leader);
    }
    const [failure] = responses.flatMap((each) => ('error' in each && each.endpoint === address ? each.error : []));
    const progress =
      status === undefined
        ? failure?.message
        : status.problems?.find(({ name, kind }) => name === RESTORE_CHECK && kind === 'migrating')?.text;
    const { members } = diagnose(responses);
    return { isDone: leader !== undefined && phase === 'serving', members, leader, progress };
  }

  async #checkNotRestarted(address: string): Promise<void> {
    const node = await this.#init.waitingAt(address);
    if (node !== undefined && node.running === undefined)
      throw new UnavailableError(
        `${node.id} was restarted before it had stored the backup: read its log, and run this command again`,
        'not_applied',
      );
  }
}

/** What a node says of its restore in the error of any call. */
function stepIn(error: unknown): string | undefined {
  return error instanceof RaftError && hasReason(error, 'STARTING') ? error.message : undefined;
}

/** Leaves out the nodes that the newest configuration lacks. */
function ofMembers(statuses: readonly NodeStatus[]): NodeStatus[] {
  const [newest] = statuses.map(({ membership }) => membership).sort((a, b) => b.index - a.index);
  const ids = newest?.members.map(({ id }) => id) ?? [];
  return statuses.filter(({ id }) => ids.length === 0 || ids.includes(id));
}

function unserved({ clusterId }: RestoreResult): string {
  return `cluster ${clusterId} does not serve the backup`;
}

/** The error for a failed migration. The cluster exists, so it is not `not_applied`, and another `init` cannot help. */
function failedMigration({ clusterId }: RestoreResult, leader: string): RaftError {
  return new RaftError(
    'UNAVAILABLE',
    `cluster ${clusterId} has the data, but a migration has failed: read the log of ${leader}. ` +
      'Keep the directories, and deploy a build without that migration, or with a corrected one',
    { outcome: 'unknown' },
  );
}
