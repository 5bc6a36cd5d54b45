import { type Command, DEFAULT_MAX_VALUE_BYTES, type Operation, REQUEST_OVERHEAD_BYTES } from '@lolraft/kvs-client';
import { type GroupId, RaftError, type WriteRequest } from '@lolraft/raft-core';
import type { ClientMemory } from '@lolraft/transport-kit';
import { MemoryAccount, MemoryBudget } from './memory/memory-budget.js';
import { bufferBytes } from '../machine/quota.js';
import type { Store } from '../machine/state/store.js';
import { readCommand } from '../machine/users/requests.js';
import type { Call } from './call.js';
import { ResponseBounds } from './response-bounds.js';
import { isSmallPut } from './small-put.js';
import { Turns } from '../service/turns.js';

/** The reservation that a response holds while it is sent in chunks. */
export interface Reservation {
  /** Lets other work run if this response has used its slice. */
  pause(): Promise<void>;
  /** Idempotent. */
  readonly close: () => void;
}

/** The state of a group, if this node has it. */
type StoreOf = (group: GroupId) => Store | undefined;

/** The one budget of a node for the requests and responses in flight on all its ports. */
export class NodeMemory implements ClientMemory {
  readonly budget: MemoryBudget;
  readonly #accounts = new WeakMap<object, MemoryAccount>();
  readonly #bounds: ResponseBounds;
  readonly #storeOf: StoreOf;

  constructor(bytes: number, maxValueBytes = DEFAULT_MAX_VALUE_BYTES, storeOf: StoreOf = () => undefined) {
    this.budget = new MemoryBudget(bytes);
    this.#bounds = new ResponseBounds(maxValueBytes);
    this.#storeOf = storeOf;
  }

  /** A connection's share is a quarter, and must hold the largest request, also as JSON. */
  static forValues(maxValueBytes: number, storeOf?: StoreOf): NodeMemory {
    const bytes = Math.max(bufferBytes(), 8 * (maxValueBytes + REQUEST_OVERHEAD_BYTES));
    return new NodeMemory(bytes, maxValueBytes, storeOf);
  }

  /** The bytes to reserve for the response to a request; see `ResponseBounds`. */
  responseBound(group: GroupId, request: Command | Operation): number {
    const store = this.#storeOf(group);
    return store === undefined ? 0 : this.#bounds.of(request, store);
  }

  responseBytes({ group, payload }: WriteRequest): number {
    if (isSmallPut(payload)) return 0;
    try {
      const { request } = readCommand(payload);
      return request === undefined ? 0 : this.responseBound(group, request);
    } catch (error) {
      // The payload is not a store command. Either it is a shard order, or the group refuses it with the reason.
      if (error instanceof RaftError) return 0;
      throw error;
    }
  }

  openAccount(kind: 'requests' | 'responses' = 'responses', evict?: () => void): MemoryAccount {
    return new MemoryAccount(this.budget, kind === 'requests' ? 'nativeRequests' : kind, evict);
  }

  /**
   * Counts a response until it is sent or its caller has gone.
   * @returns undefined if the connection has no memory left for it.
   */
  reserve({ gone, connection = gone }: Call, bytes: number): Reservation | undefined {
    const account = this.#accounts.get(connection) ?? this.openAccount();
    this.#accounts.set(connection, account);
    if (gone.aborted || !account.allows(bytes)) return undefined;
    account.add(bytes);
    let isClosed = false;
    const close = (): void => {
      if (isClosed) return;
      isClosed = true;
      gone.removeEventListener('abort', close);
      account.add(-bytes);
    };
    gone.addEventListener('abort', close);
    const turns = new Turns();
    return { pause: () => turns.pause(), close };
  }
}
