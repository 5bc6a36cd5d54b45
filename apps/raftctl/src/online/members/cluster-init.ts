import { diagnose, withAdvice, statusesOf, type NodeResponse, survey } from '@lolraft/raft-client/internal';
import { RaftClient } from '@lolraft/raft-client';
import { fetchClusterName } from '@lolraft/raft-client/client/internal';
import {
  type CallOptions,
  type ClientConnection,
  DeadlineExceededError,
  MethodNotFoundError,
  type NodeStatus,
  RaftError,
  RESTORE_GAP,
  UnavailableError,
} from '@lolraft/raft-core';
import {
  describeWaitingNode,
  type InitRequest,
  requestInit,
  restoreConflict,
  type WaitingNode,
} from '@lolraft/raft-core/internal';
import { isUnmountedStatus } from '@lolraft/transport-kit/client/internal';
import type { OnlineCall } from '../../command.js';
import { isGroupElsewhere } from '../find-groups.js';
import { locateGroup } from '../shards/group-hosts.js';
import { awaitServing, type ObservedMember } from './serving-wait.js';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

/** Milliseconds for the whole command, unless --timeout is given. */
export const INIT_TIMEOUT = 30_000;
/** Milliseconds within which a first election is normal. */
const ELECTION_TIME = 5_000;
/** Milliseconds after the timeout in which a request that is under way may still get its response. */
const REQUEST_GRACE = 1_000;

export interface InitResult {
  readonly clusterId: string;
  /** The name of a cluster that existed already, which may be another app's. Undefined if its node states none. */
  readonly name?: string | undefined;
  /** Whether this command has created the cluster. */
  readonly created: boolean;
  /** Whether the cluster is known to have begun with a backup. */
  readonly restored: boolean;
  /** Whether an earlier run has created the cluster, from the backup that this one was given. */
  readonly repeated?: true;
  /** The number of restored groups beside `main`. Undefined unless the nodes have the option `groups`. */
  readonly groups?: number | undefined;
  /** The leader's id. Undefined if the cluster is created, but the timeout came before its first election. */
  readonly leader: string | undefined;
  readonly members: readonly string[];
}

/** A request that creates the cluster. */
interface CreateRequest {
  send(address: string, node: WaitingNode, connection: ClientConnection, options: CallOptions): Promise<void>;
  canRetry(): boolean;
}

/** Whether a call has ended without a response of the node. */
export function isInterrupted(error: unknown): error is RaftError {
  if (!(error instanceof RaftError)) return false;
  return error.outcome === 'unknown' || ['ABORTED', 'CLOSED', 'DEADLINE_EXCEEDED'].includes(error.code);
}

/** Whether a web server has responded as it does before a transport is mounted on it. */
function isNotMounted(error: unknown): boolean {
  const cause = error instanceof RaftError ? error.cause : undefined;
  const status = cause instanceof Error && 'status' in cause ? cause.status : undefined;
  return typeof status === 'number' && isUnmountedStatus(status);
}

/** One run of `raftctl init`. It tracks its requests, because a node may create the cluster and fail to respond. */
export class ClusterInit {
  readonly #call: OnlineCall;
  readonly #signal: AbortSignal;
  /** Aborts requests a little after `#signal`, so that a refusal on its way does not become an unknown outcome. */
  readonly #requestSignal: AbortSignal;
  /** The nodes whose response to the request is missing, by address. */
  readonly #unconfirmed = new Map<string, WaitingNode>();
  /** The cluster, once it is known to exist. */
  #result: InitResult | undefined;
  /** Whether an endpoint has a shard map. The service then exists, even if none of its groups responds. */
  #hasMap = false;
  /** Why the command is not finished. */
  #problem: RaftError | undefined;
  #hasNoted = false;
  /** Whether a node of the new cluster lacks its app's first state, for which `status` would fail. */
  #isMigrating = false;
  #members: readonly ObservedMember[] = [];
  /** The address of the node whose status has shown the cluster. */
  #holderAddress = '';
  /** The nodes at which the last search has found a cluster. */
  holders: readonly string[] = [];

  constructor(call: OnlineCall) {
    this.#call = call;
    const timeout = call.namedTimeout ?? INIT_TIMEOUT;
    this.#signal = AbortSignal.timeout(timeout);
    this.#requestSignal = AbortSignal.timeout(timeout + REQUEST_GRACE);
  }

  /** @throws {RaftError} with the outcome `unknown` if the cluster may have been created, else `not_applied`. */
  async run(allowed: InitRequest): Promise<InitResult> {
    let problemSince: number | undefined;
    const request = { send: this.#request.bind(this, allowed), canRetry: () => true };
    const isServing = (): boolean => this.#result?.leader !== undefined && !this.#isMigrating;
    await this.#until(async () => {
      // A last search follows the timeout, because a request may have been under way.
      const isLast = this.#signal.aborted;
      await this.#findCluster();
      if (isServing() || isLast) return true;
      if (!this.#exists) await this.#send(request);
      problemSince = this.#result === undefined ? undefined : (problemSince ?? performance.now());
      if (problemSince === undefined || performance.now() - problemSince >= ELECTION_TIME) this.#noteProblem();
      return false;
    });
    const result = this.#result !== undefined && isServing() ? this.#result : this.#afterTimeout();
    return result.created ? result : { ...result, name: await this.#fetchName() };
  }

  /** Fetches the name of the cluster that was found. It exists either way, so a failure causes only a warning. */
  async #fetchName(): Promise<string | undefined> {
    try {
      return await this.#connected(this.#holderAddress, AbortSignal.timeout(SURVEY_TIMEOUT_MS), fetchClusterName);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      this.#call.terminal.note(`raftctl: warning: the cluster's name is not known, because ${error.message}`);
      return undefined;
    }
  }

  /** Resolves once a member has accepted the request, or a cluster is found. */
  createWith(request: CreateRequest): Promise<void> {
    return this.#until(async () => {
      await this.#findCluster();
      if (this.#exists || (await this.#send(request))) return true;
      if (this.#signal.aborted) throw this.#lastProblem();
      this.#noteProblem();
      return false;
    });
  }

  get #exists(): boolean {
    return this.#result !== undefined || this.#hasMap;
  }

  /** Repeats an attempt, which observes the timeout itself, and shows the progress of members that load a backup. */
  async #until(attempt: () => Promise<boolean>): Promise<void> {
    await awaitServing(this.#call.terminal, { idleTimeout: Infinity, deadline: Infinity }, async () => ({
      isDone: await attempt(),
      members: this.#members,
    }));
  }

  #noteProblem(): void {
    if (this.#hasNoted || this.#call.json || this.#problem === undefined) return;
    this.#hasNoted = true;
    this.#call.terminal.note(`raftctl: waiting: ${withAdvice(this.#problem)}`);
  }

  #lastProblem(): RaftError {
    return this.#problem ?? new DeadlineExceededError('not_applied', 'no endpoint has responded in time');
  }

  #afterTimeout(): InitResult {
    if (this.#result?.created === true) return this.#result;
    const problem = this.#lastProblem();
    const [node] = this.#unconfirmed.values();
    if (node === undefined || this.#result !== undefined) throw problem;
    throw new DeadlineExceededError(
      'unknown',
      `${node.id} has not responded, and may have created the cluster. Run "raftctl init" again: it creates no ` +
        `second one. The last problem was: ${problem.message}`,
    );
  }

  /** Looks for a cluster at all endpoints first: one may have lost its directory, and must not create a second one. */
  async #findCluster(): Promise<void> {
    const answers = await this.survey();
    this.#members = diagnose(answers).members;
    const own = this.#result?.created === true ? this.#result : undefined;
    const statuses = statusesOf(answers)
      .filter(({ membership }) => membership.members.some(({ store }) => store !== undefined))
      .filter(({ clusterId }) => clusterId === (own?.clusterId ?? clusterId));
    this.holders = [...new Set(statuses.map(({ id }) => id))];
    const status = statuses.find(({ leader }) => leader !== undefined) ?? statuses[0];
    if (status === undefined) return;
    this.#holderAddress = answers.find((each) => 'status' in each && each.status === status)?.endpoint ?? '';
    const { clusterId, leader, lastIndex, membership } = status;
    const creator = [...this.#unconfirmed.values()].find((node) =>
      membership.members.some(({ store }) => store === node.store),
    );
    const created = own !== undefined || creator !== undefined;
    const failed = answers.filter((each) => 'error' in each && each.endpoint !== '');
    if (!created) await Promise.all(failed.map(({ endpoint }) => this.#checkWaiting(endpoint, status)));
    const restored = own?.restored ?? (creator === undefined ? lastIndex >= RESTORE_GAP : creator.restored !== '');
    this.#found({ clusterId, created, restored, leader, members: membership.members.map(({ id }) => id) }, status.id);
    this.#isMigrating = created && statuses.some(({ problems }) => problems?.some(({ kind }) => kind === 'migrating'));
    if (this.#isMigrating && leader !== undefined)
      this.#problem = new UnavailableError(`the app of cluster ${clusterId} is preparing its state`, 'not_applied');
  }

  /** Surveys the endpoints. With shards, one may lack the group: the hosts that its map names are then surveyed too. */
  async survey(): Promise<readonly NodeResponse[]> {
    const { client, endpoints, connection } = this.#call;
    const { answers, best } = await survey(client, endpoints);
    if (best?.leader !== undefined || !answers.some((each) => 'error' in each && isGroupElsewhere(each.error)))
      return answers;
    const { group, endpoints: hosts } = await locateGroup(connection, true);
    if (hosts.length === 0) return answers;
    this.#hasMap = true;
    this.#problem = new UnavailableError(
      `the cluster exists already, and has shards, but no host of group ${group} responds: see "raftctl status"`,
      'not_applied',
    );
    await using atHosts = new RaftClient({ ...connection, group, endpoints: hosts });
    return [...answers, ...(await survey(atHosts, hosts)).answers];
  }

  #found(result: InitResult, holder: string): void {
    this.#result = result;
    const problem = result.created
      ? `cluster ${result.clusterId} is created, and has no leader yet: a majority of its members must run`
      : `cluster ${result.clusterId} exists already at ${holder}, but has no leader: a majority of its members must ` +
        'run. For a new cluster, start every member with an empty directory. If directories were lost, read ' +
        'docs/runbooks/damaged-directory.md';
    this.#problem = new UnavailableError(problem, 'not_applied');
  }

  /** @throws {IdentityMismatchError} if the node at `address` waits to restore a backup although a cluster exists. */
  async #checkWaiting(address: string, cluster: NodeStatus): Promise<void> {
    const node = await this.waitingAt(address);
    const conflict = node === undefined || node.restored === '' ? undefined : restoreConflict(node, cluster);
    if (conflict !== undefined) throw conflict;
  }

  /** Describes the node that waits for `init` at an address. Undefined if the node is down, or does not wait. */
  waitingAt(address: string): Promise<WaitingNode | undefined> {
    const signal = AbortSignal.timeout(SURVEY_TIMEOUT_MS);
    return this.#connected(address, signal, describeWaitingNode).catch((error: unknown) => {
      if (error instanceof RaftError) return undefined;
      throw error;
    });
  }

  /** Tries the endpoints in turn. @returns whether one has accepted. @throws {RaftError} if a retry cannot help. */
  async #send(request: CreateRequest): Promise<boolean> {
    let first: RaftError | undefined;
    for (const address of this.#call.endpoints) {
      if (this.#signal.aborted) break;
      try {
        await this.#connected(address, this.#requestSignal, async (connection, options) =>
          request.send(address, await describeWaitingNode(connection, options), connection, options),
        );
        return true;
      } catch (error) {
        if (!request.canRetry()) throw error;
        // The earlier problem says more than the timeout does.
        if (this.#requestSignal.aborted && isInterrupted(error)) break;
        if (error instanceof MethodNotFoundError) {
          first = new UnavailableError(
            `${address} does not wait for this command, and knows no leader. It may have found a cluster that exists: ` +
              'run "raftctl status" with all members, and read docs/runbooks/damaged-directory.md before you remove a ' +
              'directory. On loopback, a new cluster begins by itself once all its members run',
            'not_applied',
          );
          break;
        }
        // A refusal may be caused by the cluster that an unconfirmed request has created.
        const isTransient =
          error instanceof UnavailableError ||
          isInterrupted(error) ||
          isNotMounted(error) ||
          this.#unconfirmed.size > 0;
        if (!(error instanceof RaftError && isTransient)) throw error;
        first ??= error;
      }
    }
    this.#problem = first ?? this.#problem;
    return false;
  }

  async #request(
    allowed: InitRequest,
    address: string,
    node: WaitingNode,
    connection: ClientConnection,
    options: CallOptions,
  ): Promise<void> {
    try {
      // A node of 0.4.0 states no version. It cannot exceed the floor, and would ignore a request with both fields.
      const request = node.maxVersion === undefined ? { ...allowed, maxVersion: undefined } : allowed;
      const clusterId = await requestInit(connection, options, request);
      const restored = node.restored !== '';
      this.#found({ clusterId, created: true, restored, leader: undefined, members: node.members }, node.id);
    } catch (error) {
      if (isInterrupted(error)) this.#unconfirmed.set(address, node);
      else if (!(error instanceof MethodNotFoundError)) this.#unconfirmed.delete(address);
      throw error;
    }
  }

  async #connected<T>(
    address: string,
    signal: AbortSignal,
    use: (connection: ClientConnection, options: CallOptions) => Promise<T>,
  ): Promise<T> {
    const { transport, credential } = this.#call.connection;
    const connection = await transport.connect(address, { signal });
    try {
      return await use(connection, { signal, ...(credential !== undefined && { credential }) });
    } finally {
      await connection.close();
    }
  }
}
