import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeMemory } from '../api/node-memory.js';
import { GrpcStatus } from '../grpc/status.js';
import { NotLeaderError, RaftError } from '@lolraft/raft-core';
import type { WatchService } from '../watch/watch-service.js';
import { type EtcdError, refusal } from './errors.js';
import { asEtcdError } from './failures.js';
import { numberOf } from './members.js';
import type { Caller, EtcdCall, EtcdConversation, EtcdMethod, EtcdReader, EtcdStream } from './contract.js';
import { ServedCall } from './served-call.js';
import { type EtcdSite, methodsOf, streamsOf } from './methods.js';
import { nextChange } from './next-change.js';
import type { Readiness } from '../api/readiness.js';
import { Views } from '../api/views.js';
import { WaitingStreams } from './waiting-streams.js';
import { watchStreams } from './watching.js';
import type { proto } from './wire.js';

/** How long a call waits for a leader, as in etcd. Most elections take a tenth of a second. */
const PATIENCE_MS = 5_000;
const PAUSE_MS = 20;
/** Methods that describe the node, and not the store. An operator needs them most while the node is not ready. */
const ABOUT_THE_NODE: ReadonlySet<string> = new Set(['Status', 'MemberList']);

/** Whether the call had no effect, and failed only because this node reaches no leader. */
function wantsLeader(error: unknown): boolean {
  if (error instanceof NotLeaderError) return true;
  return error instanceof RaftError && error.code === 'UNAVAILABLE' && error.outcome === 'not_applied';
}

export interface EtcdServiceOptions extends Omit<EtcdSite, 'watch' | 'changed' | 'patiently' | 'header' | 'views'> {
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
    this.#ids = { cluster_id: numberOf(clusterId), member_id: numberOf(id) };
    const header = (revision: number): proto.ResponseHeader.$Properties => this.#header(revision);
    const { watches, callers } = options;
    const changed: EtcdSite['changed'] = (terms, gone) => nextChange(watches, terms, gone);
    const patiently: EtcdSite['patiently'] = (call, attempt) => this.#patiently(call, attempt);
    const views = new Views(options.state);
    const site = { ...options, views, header, changed, patiently, watch: watchStreams(watches, callers, header) };
    this.methods = methodsOf(site);
    this.streams = streamsOf(site);
  }

  #header(revision: number): proto.ResponseHeader.$Properties {
    const { cluster_id, member_id } = this.#ids;
    return { cluster_id, member_id, revision, raft_term: this.#options.term() };
  }

  /** @throws {EtcdError | KvsError | RaftError} */
  answer(method: EtcdMethod, request: object, caller: Caller): Promise<object> {
    return this.#patiently(caller, async () => {
      const { readiness, callers, group } = this.#options;
      if (!readiness.isReady && !ABOUT_THE_NODE.has(method.name)) await readiness.wait();
      // The state machine does not check a change of members again, so a follower must know the present users.
      if (method.role === 'admin' && group.status().leader !== undefined) await callers.lookUp();
      const call = this.#callOf(caller);
      if (method.role !== undefined && !callers.isOpen(method.name)) call.needs(method.role);
      const { revision, answer } = await method.handle(request, call);
      return { header: this.#header(revision), ...answer };
    });
  }

  /** Waits for the next leader if there is none: etcd's clients do not repeat writes by themselves. */
  async #patiently<T>({ needsLeader }: Pick<Caller, 'needsLeader'>, attempt: () => Promise<T>): Promise<T> {
    const { callers } = this.#options;
    const end = performance.now() + (needsLeader ? 0 : PATIENCE_MS);
    // An auth error may come from stale state. So the node catches up and tries again before it reports one.
    for (let view: 'own' | 'old' | 'fresh' = 'own'; ; ) {
      try {
        if (view === 'old') {
          await callers.lookUp();
          view = 'fresh';
        }
        return await attempt();
      } catch (error) {
        if (view === 'own' && callers.mayBeOld(error)) {
          view = 'old';
          continue;
        }
        if (!wantsLeader(error) || performance.now() >= end || this.#options.signal.aborted) throw error;
      }
      await sleep(PAUSE_MS);
    }
  }

  /** @throws {EtcdError | RaftError} */
  open(stream: EtcdStream, caller: Caller, reader: EtcdReader): EtcdConversation {
    const { readiness } = this.#options;
    const open = (): EtcdConversation => stream.open(this.#callOf(caller), reader);
    if (readiness.isReady) return open();
    // etcd does not respond before it is ready. Its clients end a watch after "no leader", but not after a timeout.
    const ready = this.#patiently({ needsLeader: false }, async () => readiness.wait()).catch((error: unknown) => {
      throw wantsLeader(error) ? refusal('timedOut', error) : error;
    });
    return this.#waitingStreams.add(stream, reader, ready, open);
  }

  /** The error that the caller receives for a failure. */
  failureOf(error: unknown): EtcdError {
    const told = asEtcdError(error);
    if (told.code === GrpcStatus.INTERNAL) this.#options.onFault(error);
    return told;
  }

  #callOf(caller: Caller): EtcdCall {
    return new ServedCall(this.#options.callers, caller);
  }
}
