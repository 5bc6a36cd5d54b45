import { setTimeout as sleep } from 'node:timers/promises';
import { GrpcStatus } from '../grpc/status.js';
import type { NodeMemory } from '../node-memory.js';
import { NotLeaderError, RaftError } from '@lolraft/raft-core';
import type { WatchService } from '../../service/watch/watch-service.js';
import { type EtcdError, etcdError, isAuthError } from './errors.js';
import { asEtcdError } from './failures.js';
import { numericIdOf } from './methods/members.js';
import type { Caller, EtcdCall, EtcdStreamHandler, EtcdMethod, EtcdSink, EtcdStream } from './contract.js';
import { ServedCall } from './auth/served-call.js';
import { type EtcdDeps, methodsOf, streamsOf } from './methods/methods.js';
import { nextChange } from './watch/next-change.js';
import type { Readiness } from '../../service/readiness.js';
import { Views } from '../views.js';
import { WaitingStreams } from './waiting-streams.js';
import { watchStreams } from './watch/watch-handler.js';
import type { proto } from './wire.js';

/** @limit Milliseconds that a call or a keep-alive stream of etcd's API waits for a leader, as in etcd. */
const LEADER_TIMEOUT_MS = 5_000;
const RETRY_DELAY_MS = 20;
/** Methods that describe the node, and not the store. An operator needs them most while the node is not ready. */
const NODE_METHODS: ReadonlySet<string> = new Set(['Status', 'MemberList']);

/** Whether the call had no effect, and failed only because this node reaches no leader. */
function isLeaderMissing(error: unknown): boolean {
  if (error instanceof NotLeaderError) return true;
  return error instanceof RaftError && error.code === 'UNAVAILABLE' && error.outcome === 'not_applied';
}

export interface EtcdServiceOptions
  extends Omit<EtcdDeps, 'watch' | 'changed' | 'retryWithoutLeader' | 'header' | 'views'> {
  readonly memory: NodeMemory;
  readonly watches: WatchService;
  readonly readiness: Readiness;
  /** This node's current term. */
  readonly term: () => number;
  /** Receives the internal errors, which are hidden from callers. */
  readonly onFault: (error: unknown) => void;
  /** Aborts when the server closes, and stops retries. */
  readonly signal: AbortSignal;
}

/** etcd's API, independent of the transport. */
export class EtcdService {
  readonly methods: readonly EtcdMethod[];
  readonly streams: readonly EtcdStream[];
  readonly memory: NodeMemory;
  readonly #options: EtcdServiceOptions;
  readonly #waitingStreams = new WaitingStreams();
  readonly #ids: { readonly cluster_id: number; readonly member_id: number };

  constructor(options: EtcdServiceOptions) {
    this.#options = options;
    this.memory = options.memory;
    const { clusterId, id } = options.group.status();
    this.#ids = { cluster_id: numericIdOf(clusterId), member_id: numericIdOf(id) };
    const header = (revision: number): proto.ResponseHeader.$Properties => this.#header(revision);
    const { watches, callers } = options;
    const changed: EtcdDeps['changed'] = (filter, gone) => nextChange(watches, filter, gone);
    const retryWithoutLeader: EtcdDeps['retryWithoutLeader'] = (call, attempt) =>
      this.#retryWithoutLeader(call, attempt);
    const views = new Views(options.state);
    const deps = {
      ...options,
      views,
      header,
      changed,
      retryWithoutLeader,
      watch: watchStreams(watches, callers, header),
    };
    this.methods = methodsOf(deps);
    this.streams = streamsOf(deps);
  }

  #header(revision: number): proto.ResponseHeader.$Properties {
    const { cluster_id, member_id } = this.#ids;
    return { cluster_id, member_id, revision, raft_term: this.#options.term() };
  }

  /** @throws {EtcdError | KvsError | RaftError} */
  handle(method: EtcdMethod, request: object, caller: Caller): Promise<object> {
    return this.#retryWithoutLeader(caller, async () => {
      const { readiness, callers, group } = this.#options;
      if (!readiness.isReady && !NODE_METHODS.has(method.name)) await readiness.wait();
      // The state machine does not check a change of members again, so a follower must know the present users.
      if (method.role === 'admin' && group.status().leader !== undefined) await callers.catchUp();
      const call = this.#callOf(caller);
      if (method.role !== undefined) call.requireRole(method.role);
      const { revision, body } = await method.handle(request, call);
      return { header: this.#header(revision), ...body };
    });
  }

  /** Waits for the next leader if there is none: etcd's clients do not repeat writes by themselves. */
  async #retryWithoutLeader<T>({ needsLeader }: Pick<Caller, 'needsLeader'>, attempt: () => Promise<T>): Promise<T> {
    const { callers } = this.#options;
    const end = performance.now() + (needsLeader ? 0 : LEADER_TIMEOUT_MS);
    // An auth error may come from stale state. So the node catches up and tries again before it reports one.
    for (let view: 'own' | 'old' | 'fresh' = 'own'; ; ) {
      try {
        if (view === 'old') {
          await callers.catchUp();
          view = 'fresh';
        }
        return await attempt();
      } catch (error) {
        if (view === 'own' && isAuthError(asEtcdError(error))) {
          view = 'old';
          continue;
        }
        if (!isLeaderMissing(error) || performance.now() >= end || this.#options.signal.aborted) throw error;
      }
      await sleep(RETRY_DELAY_MS);
    }
  }

  /** @throws {EtcdError | RaftError} */
  open(stream: EtcdStream, caller: Caller, sink: EtcdSink): EtcdStreamHandler {
    const { readiness } = this.#options;
    const open = (): EtcdStreamHandler => stream.open(this.#callOf(caller), sink);
    if (readiness.isReady) return open();
    // etcd does not respond before it is ready. Its clients end a watch after "no leader", but not after a timeout.
    const ready = this.#retryWithoutLeader({ needsLeader: false }, async () => readiness.wait()).catch(
      (error: unknown) => {
        throw isLeaderMissing(error) ? etcdError('timedOut', error) : error;
      },
    );
    return this.#waitingStreams.add(stream, sink, ready, open);
  }

  /** The error that the caller receives for a failure. */
  failureOf(error: unknown): EtcdError {
    const failure = asEtcdError(error);
    if (failure.code === GrpcStatus.INTERNAL) this.#options.onFault(error);
    return failure;
  }

  #callOf(caller: Caller): EtcdCall {
    return new ServedCall(this.#options.callers, caller);
  }
}
