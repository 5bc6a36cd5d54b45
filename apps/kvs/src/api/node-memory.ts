import { REQUEST_OVERHEAD_BYTES } from '@lolraft/kvs-client';
import type { ClientMemory } from '@lolraft/transport-kit';
import { MemoryAccount, MemoryBudget } from '../http2/memory.js';
import { bufferBytes } from '../quota.js';
import type { Call } from './call.js';
import { Turns } from './turns.js';

/** What a response needs while it is sent in chunks. */
export interface Reservation {
  /** Lets other work run if this response has used its slice. */
  pause(): Promise<void>;
  /** Idempotent. */
  readonly close: () => void;
}

/** The one budget of a node for the requests and responses in flight on all its ports. */
export class NodeMemory implements ClientMemory {
  readonly budget: MemoryBudget;
  readonly #accounts = new WeakMap<object, MemoryAccount>();

  constructor(bytes: number) {
    this.budget = new MemoryBudget(bytes);
  }

  /** A connection's share is a quarter, and must hold the largest request, also as JSON. */
  static forValues(maxValueBytes: number): NodeMemory {
    return new NodeMemory(Math.max(bufferBytes(), 8 * (maxValueBytes + REQUEST_OVERHEAD_BYTES)));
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
